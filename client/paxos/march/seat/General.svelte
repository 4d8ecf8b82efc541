<script lang="ts">
  import { untrack } from 'svelte';
  import { armyOf } from '../../../../shared/game/seats.ts';
  import type { Reply } from '../../../../shared/paxos/letters.ts';
  import { isVanguards } from '../../../../shared/paxos/march/events.ts';
  import { atFort, REPLACED_MS } from '../../../../shared/paxos/march/header.ts';
  import type { Pending } from '../../../../shared/paxos/march/view.ts';
  import type { PlayerCommand } from '../../../../shared/paxos/play/commands.ts';
  import Stamp from '../../../board/Stamp.svelte';
  import { m } from '../../../i18n/generated/messages.js';
  import Badge from '../../../parts/Badge.svelte';
  import { castHere } from '../../../parts/cast.ts';
  import Icon from '../../../parts/Icon.svelte';
  import { Drafts } from '../../../seat/drafts.svelte.ts';
  import Row from '../../../seat/Row.svelte';
  import GeneralDesk from '../../desk/GeneralDesk.svelte';
  import { ballotLabel, faceOf, kindWords } from '../../words/letters.ts';
  import { fortName } from '../words.ts';
  import { letterLine } from './reading.ts';
  import type { AtDesk } from './at-desk.ts';
  import type { ReplyDraft } from '../../../../shared/paxos/answer.ts';

  /** A general's whole inbox, above the usual desk with the notebook open at one fort. */
  interface Props extends AtDesk {
    open: Pending | null;
    onopen: (letter: Pending) => void;
  }
  let { play, submission, fort, now, open, onopen }: Props = $props();

  const cast = castHere();
  const drafts = untrack(() => new Drafts(play, true));
  const name = $derived(fortName(play.header.march, fort));
  // The view changes in place, so this is a copy.
  const page = $derived({ ...atFort(play.view.pages, fort) });

  /** Each letter keeps its slot until it is answered, so that nothing moves under a finger. */
  let before: readonly (Pending | null)[] = [];
  const slots = $derived.by(() => {
    const { pending } = play.view;
    const arrived = pending.filter((one) => !before.includes(one));
    const kept = before.map((one) => (one !== null && pending.includes(one) ? one : (arrived.shift() ?? null)));
    return (before = [...kept.slice(0, kept.findLastIndex(Boolean) + 1), ...arrived]);
  });

  /** The last reply about this fort, which may have been lost. It can go again if its letter hasn't burnt. */
  const last = $derived.by(() => {
    const reply = page.view.sent.at(-1);
    if (page.order !== null || reply === undefined || !('re' in reply)) return null;
    return page.view.received.has(reply.re) && !isVanguards(reply.re) ? reply : null;
  });

  function repeat(sent: Reply): void {
    const reply: ReplyDraft =
      sent.kind === 'promise'
        ? { kind: 'promise', accepted: sent.accepted }
        : sent.kind === 'reject'
          ? { kind: 'reject', promised: sent.promised }
          : { kind: 'accepted' };
    answer({ type: 'answer', re: sent.re, entry: {}, reply });
  }

  const rest = $derived(Math.ceil((play.view.horseAt - now) / 1000));
  let isSaddled = $state(false);
  $effect(() => {
    if (rest > 0 || page.order !== null) isSaddled = false;
  });

  function answer(command: PlayerCommand): void {
    if (command.type === 'answer') submission.submit({ ...command, fort, ...(isSaddled && { horse: true }) });
  }
</script>

{#snippet horse()}
  <Stamp
    title={m.march_horse()}
    detail={rest > 0 ? m.march_seconds({ seconds: rest }) : m.march_horse_ready()}
    label={m.march_horse_label()}
    class="horse"
    pressed={isSaddled}
    aria-disabled={rest > 0}
    onpress={() => (isSaddled = rest <= 0 && !isSaddled)}
  >
    <Icon name="horse" />
  </Stamp>
{/snippet}

<div class="inbox small" role="group" aria-label={m.march_inbox()}>
  {#each slots as one, i (one?.letter.id ?? i)}
    {#if one === null}<span></span>{:else}
      {@const { letter } = one}
      {@const isLate = isVanguards(letter.id)}
      <button
        class="a{isLate ? 0 : armyOf(letter.from)}"
        class:late={isLate}
        type="button"
        aria-label={letterLine(play.view, letter, cast)}
        aria-pressed={letter.id === open?.letter.id}
        style:--left="{isLate ? 0 : Math.max(0, 100 - (100 * (now - one.at)) / REPLACED_MS)}%"
        onclick={() => onopen(one)}
      >
        <b>
          {#if isLate}<Icon name="wait" />{:else}<Badge seat={letter.from} />{/if}{fortName(
            play.header.march,
            one.fort,
          )}
        </b>
        <span>{kindWords(letter.kind)} {ballotLabel(letter.n)}</span>
      </button>
    {/if}
  {:else}
    {#if !play.view.down && !play.view.ended}<p class="muted">
        {play.view.lastSentAt > 0 ? m.march_inbox_empty() : m.march_inbox_first()}
      </p>{/if}
  {/each}
</div>
<div class="page">
  <GeneralDesk
    play={{ view: page.view, notebooks: [page.view.notebook] }}
    letter={open?.letter ?? null}
    sender={open !== null && isVanguards(open.letter.id) ? m.march_vanguard() : undefined}
    heading={name}
    submission={{
      pending: submission.pending,
      submit: answer,
      remind: (words) => submission.remind(words),
      dismiss: () => submission.dismiss(),
    }}
    {drafts}
    offersSilence
    isBrief={play.header.level !== 'guided'}
    shown={null}
    onaside={(re: string) => answer({ type: 'answer', re, entry: {}, reply: null })}
    post={horse}
  >
    {#snippet instead()}
      <p class="idle muted">
        {#if play.view.pending.length > 0}{m.march_which_first()}{:else}{m.march_nothing_sent({ fort: name })}{/if}
      </p>
    {/snippet}
    <Row label={m.desk_reply()} bare>
      {@render horse()}
      <Stamp
        title={m.desk_resend()}
        detail={last === null ? '' : m.march_at({ fort: name, what: faceOf(last).title })}
        disabled={last === null}
        onpress={() => last && repeat(last)}
      />
    </Row>
  </GeneralDesk>
  {#key open?.letter.id}<div class="settling"></div>{/key}
</div>

<style>
  .inbox {
    display: grid;
    grid-auto-rows: var(--touch);
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 3px;
    height: calc(2 * var(--touch) + 9px);
    padding: 3px;
    overflow-y: auto;
    border-radius: var(--r-control);
    background: var(--sunk);
  }
  .inbox p {
    grid-area: 1 / 1 / 3 / -1;
  }
  .inbox p,
  .idle {
    place-self: center;
    padding: var(--s-2);
    text-align: center;
  }
  .inbox button {
    display: grid;
    place-content: center;
    justify-items: center;
    padding: 0 0 2px;
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
    background: linear-gradient(currentColor 0 0) bottom left / var(--left) 3px no-repeat var(--slip);
    line-height: 1.2;
    white-space: nowrap;
    cursor: pointer;
  }
  .inbox .late {
    border-style: dashed;
    background: var(--paper);
  }
  .inbox [aria-pressed='true'] {
    box-shadow: inset 0 0 0 2px var(--action);
  }
  button > * {
    display: flex;
    align-items: center;
    gap: 2px;
    color: var(--ink);
  }
  .inbox button b > :global(svg) {
    width: 1rem;
    height: 1rem;
  }
  .page {
    position: relative;
    display: grid;
    gap: 0.375rem;
  }
  /* Both reports have to fit on one line, or the inbox would move when a letter opens. */
  .page :global(section .stamp b) {
    font-size: var(--text-1);
  }
  .page :global(.horse) {
    position: relative;
    flex: 0 0 5.25rem;
    border-radius: var(--r-round);
  }
  .page :global(.horse b) {
    padding-left: 1rem;
  }
  .page :global(.horse .icon) {
    position: absolute;
    top: 0.375rem;
    left: 0.375rem;
    width: 1rem;
    height: 1rem;
  }
</style>
