<script lang="ts">
  import { m } from '#messages';
  import { logUnit } from './log-unit.ts';
  import Crest from './Crest.svelte';
  import { termColour, placeName } from './places.ts';
  import type { EntryView, LetterView } from './view.ts';

  /** A letter bears its sender's crest, a stamp with its term, and the entries that it is about, in their own colours. */
  interface Props {
    letter: LetterView;
    sender: string;
    isHinted: boolean;
    /** There is no room for a fourth line, so an append's step takes the place of its title. */
    isSqueezed?: boolean;
    onpress: ((id: string) => void) | undefined;
  }
  let { letter, sender, isHinted, isSqueezed = false, onpress }: Props = $props();
  const unit = logUnit();

  /** A longer batch shows only its ends. */
  const MAX_ENTRIES = 4;

  const { id, from, to, term, label, state, isCopy = false } = $derived(letter);
  /** A button's name is what it shows, and then its label, which says the rest. */
  const isButton = $derived(onpress !== undefined && state !== 'captured');
  const { title, entries = [], note } = $derived(faceOf());
  const look = $derived([
    'letter',
    letter.kind,
    isHinted ? 'hinted' : state,
    { copy: isCopy, illegal: letter.brokenRule },
  ]);
  const previous = $derived(
    letter.kind === 'append' && entries.length > 0 && state !== 'captured' ? letter.previousTerm : undefined,
  );
  /** A batch's range is too wide for the heading, so it keeps its own line if it can. */
  const isHeadedByStep = $derived(
    isSqueezed && letter.kind === 'append' && state !== 'captured' && (entries.length === 1 || previous !== undefined),
  );
  const step = $derived('step' in letter && letter.step ? m.raft_board_step({ unit, step: letter.step }) : undefined);

  function faceOf(): { title: string; entries?: readonly EntryView[]; note?: string | undefined } {
    if ('isRefusal' in letter && letter.brokenRule) return { title: m.raft_board_reply(), note: letter.brokenRule };
    if ('isRefusal' in letter)
      return { title: m.raft_board_reply(), note: m.raft_board_answer({ kind: answerOf(letter), step: step ?? '' }) };
    const kind = m.raft_board_letter(letter);
    if ('lastStep' in letter)
      return {
        title: kind,
        note: letter.lastStep === 0 ? m.raft_board_empty() : m.raft_board_last({ unit, step: letter.lastStep }),
      };
    if (letter.kind === 'request') return { title: kind, note: m.raft_board_term({ term }) };
    if (letter.kind === 'march') return { title: kind, entries: [letter.entry], note: step };
    const { length } = letter.entries;
    const steps = length > 1 ? m.raft_board_steps({ unit, first: letter.step, last: letter.step + length - 1 }) : step;
    return { title: kind, entries: letter.entries, note: length === 0 ? m.raft_board_heartbeat() : steps };
  }

  function answerOf({ kind, isRefusal }: { kind: string; isRefusal: boolean }): string {
    if (isRefusal) return 'refused';
    return kind === 'request-reply' ? 'voted' : 'holds';
  }
</script>

{#snippet face()}
  <span class="head">
    <Crest id={from} name={sender} />
    <b class={{ hidden: isHeadedByStep }} aria-hidden={isButton && isHeadedByStep}>{title}</b>
    {#if isHeadedByStep}<b aria-hidden={!isButton}>{step}</b>{/if}
    <span class={['postage', { long: term > 9 }]} style:background={termColour(term)} aria-hidden={!isButton}>
      {term}
    </span>
    {#if !isButton}<span class="hidden">{m.raft_board_signature({ from: sender, term })}</span>{/if}
  </span>
  {#if letter.kind === 'march'}
    <span class="goal">{placeName(letter.entry)}</span>
  {:else if entries.length > 0}
    {#if previous !== undefined}
      <span class="entry previous" style:background={termColour(previous)}>
        <span>{m.raft_board_after()}</span>
        <span>{m.raft_board_term({ term: previous })}</span>
      </span>
    {/if}
    <span class="entries">
      {#each entries as entry, index (index)}
        {#if entries.length <= MAX_ENTRIES || index === 0 || index === entries.length - 1}
          <span class="entry" style:background={termColour(entry.term)}>
            <span>{entries.length > 1 ? entry.term : m.raft_board_term(entry)}</span>
            <b class={{ hidden: entries.length > 1 }}>{placeName(entry)}</b>
          </span>
        {:else if index === 1}
          …
        {/if}
      {/each}
    </span>
  {/if}
  {#if state !== 'captured' || entries.length === 0}
    <small class={{ hidden: isHeadedByStep }}>
      {isCopy && step !== undefined ? m.raft_board_copy({ step }) : note}
    </small>
  {/if}
  {#if state === 'captured'}
    <small class="bold">{m.raft_board_captured()}</small>
  {:else if 'lastStep' in letter && letter.lastStep > 0}
    <span class="entry" style:background={termColour(letter.lastTerm)}>
      {m.raft_board_term({ term: letter.lastTerm })}
    </span>
  {/if}
{/snippet}

{#if isButton}
  <button class={look} style:--away={from - to} data-move={id} onclick={() => onpress?.(id)}>
    {@render face()}
    {#if label !== undefined}<span class="hidden">: {isHinted ? m.puzzle_hinted({ move: label }) : label}</span>{/if}
  </button>
{:else}
  <div class={look} style:--away={from - to}>{@render face()}</div>
{/if}

<style>
  /* The gradients draw the flap. */
  .letter {
    --crest: 1.15em;
    --flap: #efe6cf;
    position: relative;
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: space-evenly;
    min-width: 0;
    padding: 0 1px;
    border: 0;
    border-radius: var(--r-paper);
    background:
      linear-gradient(to top right, transparent 49%, var(--flap) 51%) 0 0 / 50% 55% no-repeat,
      linear-gradient(to top left, transparent 49%, var(--flap) 51%) 100% 0 / 50% 55% no-repeat var(--bright);
    color: var(--on-bright);
    white-space: nowrap;
    animation: sent var(--t-sent, var(--t-seal)) var(--ease);
  }
  .letter * {
    line-height: 1.05;
  }
  .letter :lang(zh) {
    line-height: 1.2;
  }
  button {
    cursor: pointer;
  }
  button:hover {
    box-shadow: 0 0 0 2px var(--lantern);
  }
  .copy {
    --bright: #d9d2c0;
    --flap: #c9c0a9;
  }
  .request,
  .request-reply {
    --flap: #d5dfef;
  }
  .request-reply,
  .append-reply {
    border-radius: 0.7em 0.7em 0.7em 0;
  }
  .idle,
  .captured {
    background: var(--valley-deep);
    box-shadow: inset 0 0 0 1px var(--valley-line);
    color: var(--on-valley-2);
  }
  .captured {
    outline: 1px dashed;
    box-shadow: none;
    color: var(--red-on-valley);
  }
  .illegal {
    outline: 3px solid var(--red-on-valley);
    font-weight: 700;
  }
  .letter.hinted {
    z-index: 1;
    outline-width: 2px;
    outline-offset: 0;
    box-shadow: 0 0 0 3px var(--violation);
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    width: 100%;
  }
  b,
  .goal {
    font: 700 0.88em var(--font-display);
  }
  small {
    font-size: 0.84em;
  }
  .postage {
    padding: 0.1em 0.15em;
    color: var(--on-bright);
    font-size: 0.84em;
    font-weight: 700;
  }
  .long {
    padding-inline: 0;
    font-size: 0.75em;
  }
  .entries {
    display: flex;
    gap: 1px;
  }
  .entry {
    display: flex;
    align-items: baseline;
    gap: 0.25em;
    padding: 0.05em 0.2em;
    outline: 1px solid;
    outline-offset: -1px;
    border-radius: 0.25em;
    color: var(--on-bright);
    font-size: 0.84em;
  }
  .previous {
    margin-block: 2px 1px;
    padding-block: 0;
    outline-style: dashed;
    outline-offset: 0;
  }
  .entry b {
    font-size: 1.05em;
  }
  .goal {
    padding: 0.1em 0.7em 0.1em 0.4em;
    border-radius: 0 1em 1em 0;
    background: var(--chosen);
    color: var(--on-bright);
  }
  /* The letter flies in from its sender's row. */
  @keyframes sent {
    from {
      transform: translate(-6em, calc(var(--away) * 7em)) scale(0.2);
    }
  }
</style>
