<script lang="ts">
  import { untrack } from 'svelte';
  import { claimOf } from '../../../shared/paxos/play/bots/officer-bot.ts';
  import { canProve } from '../../../shared/paxos/knowledge.ts';
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import { highestIn, type Pair } from '../../../shared/paxos/letters.ts';
  import { isOwnNumber, ownNumbers } from '../../../shared/paxos/own-numbers.ts';
  import { armyOf, quorumOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { Practice } from '../lessons/practice.svelte.ts';
  import { isBlank, numberIn } from '../../letters/field-text.ts';
  import NumberField from './NumberField.svelte';
  import TimeField from './TimeField.svelte';
  import Term from '../../parts/Term.svelte';
  import { ballotLabel } from '../words/letters.ts';
  import { ownNumbersWords } from '../words/own-numbers.ts';
  import Addressees from '../../table/Addressees.svelte';
  import { commandIn, type ComposeTexts, type Kind } from './compose-sheet.ts';
  import Evidence from './Evidence.svelte';
  import SheetForm from '../../table/SheetForm.svelte';
  import TimeChips from './TimeChips.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';
  import { listIn } from '../../letters/field-text.ts';
  import { acceptorsOf } from '../../../shared/game/seats.ts';

  /** The form for a prepare, an accept or a claim. */
  interface Props {
    play: PlayerGame;
    kind: Exclude<Kind, 'announce'>;
    texts: ComposeTexts;
    /** Suggested times: those in the replies, and the officer's wish. */
    times: readonly string[];
    isOpened: (id: string) => boolean;
    submission: Submission;
    practice: Practice;
    connected: boolean;
    paused: boolean;
    onwrite: (changed: Partial<ComposeTexts>) => void;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, kind, texts, times, isOpened, submission, practice, connected, paused, onwrite, onsent }: Props =
    $props();

  const WORDS = { prepare: m.compose_prepare, accept: m.compose_accept, claim: m.compose_claim };

  /** A function, because it runs again after the command is logged. The form's derived state may be gone by then. */
  const isGuided = (): boolean => play.header.level === 'guided';
  const count = $derived(listIn(texts.to).length);
  let tried = $state(false);
  /** The ballot number belongs to another officer. This is no violation yet, but its owner may use it too. */
  const isOthers = $derived.by(() => {
    const n = numberIn(texts.n);
    const { header } = play;
    return kind === 'prepare' && header.level !== 'exam' && n !== null && !isOwnNumber(play.seat, header, n);
  });
  /** The officer's own numbers around the highest one seen, so the player still has to find one that is high enough. */
  const numbers = $derived.by(() => {
    const { sent: written, received, header } = play.view;
    const opened = [...received.values()].map(({ letter }) => letter).filter(({ id }) => isOpened(id));
    const highest = Math.max(0, ...[...written, ...opened].map(highestIn));
    const { first, step } = ownNumbers(play.seat, header);
    const from = first + Math.max(0, Math.floor((highest - first) / step)) * step;
    return [from, from + step, from + 2 * step];
  });
  /** In a lesson, a true claim also has to show its proof: a letter from each general of a majority. */
  const lacksProof = $derived.by(() => {
    const claim = kind === 'claim' && play.header.officers !== undefined ? commandIn(kind, texts) : null;
    const quorum = quorumOf(play.header.armies);
    if (claim?.type !== 'claim' || !canProve(play.view.knowledge, claim, quorum)) return false;
    const proof = claimOf(play.view, claim.n, claim.value).evidence.filter((id) => claim.evidence.includes(id));
    return new Set(proof.map((id) => play.view.received.get(id)?.letter.from)).size < quorum;
  });
  let line = $state<HTMLElement>();

  $effect(() => {
    const { objection } = submission;
    if (isGuided() && objection !== null) untrack(() => practice.missed(objection.command, play.view));
  });

  /** The first letter that the player attaches also fills in the empty claim. */
  function attach(evidence: string, pair: Pair | null): void {
    const fills = pair !== null && isBlank(texts.n) && isBlank(texts.time);
    onwrite(fills ? { evidence, n: String(pair.n), time: pair.value } : { evidence });
  }

  function sent(command: PlayerCommand): void {
    if (isGuided()) practice.done(command, play.view);
    onsent(command);
  }
</script>

<SheetForm
  label={m.compose_heading()}
  {submission}
  army={armyOf(play.seat)}
  {connected}
  {paused}
  seal={kind === 'claim' ? m.claim_seal() : count > 1 ? m.compose_seal_many({ count }) : m.compose_seal()}
  meant={() => (lacksProof ? 'idle' : (commandIn(kind, texts) ?? 'wrong'))}
  idle={m.claim_lacks_proof({ n: texts.n, value: texts.time })}
  bind:tried
  onsent={sent}
>
  <fieldset class="slip stack-2" disabled={submission.pending}>
    <legend class="hidden">{m.compose_heading()}</legend>
    {#if kind !== 'claim'}
      <Addressees
        seats={acceptorsOf(play.header.armies)}
        to={texts.to}
        missing={tried && count === 0}
        onchange={(to: string) => onwrite({ to })}
      />
    {/if}
    <div class="line-2" bind:this={line}>
      <span><b>{WORDS[kind]()}</b><Term of={kind === 'claim' ? 'learner' : kind} below /></span>
      <NumberField
        bind:value={
          () => texts.n,
          (n: string) => {
            if (n !== texts.n) onwrite({ n });
          }
        }
        label={m.compose_number()}
        term="ballot"
        missing={tried}
      />
      {#if kind !== 'prepare'}
        <TimeField
          bind:value={
            () => texts.time,
            (time: string) => {
              if (time !== texts.time) onwrite({ time });
            }
          }
          label={m.compose_time()}
          term="value"
          missing={tried}
        />
      {/if}
    </div>
    <p class="others" role="status">
      {isOthers ? `${m.own_numbers_not()} ${ownNumbersWords(play.seat, play.header)}` : ''}
    </p>
  </fieldset>
  {#if kind === 'prepare'}
    <div class="numbers" role="group" aria-label={m.compose_numbers()}>
      <span class="muted" aria-hidden="true">{m.compose_numbers()}</span>
      {#each numbers as n (n)}
        <button
          class="button"
          type="button"
          aria-pressed={n === numberIn(texts.n)}
          disabled={submission.pending}
          onclick={() => onwrite({ n: String(n) })}
        >
          {ballotLabel(n)}
        </button>
      {/each}
    </div>
  {:else if kind === 'accept'}
    <TimeChips
      {times}
      time={texts.time}
      disabled={submission.pending}
      onchoose={(time: string) => onwrite({ time })}
      onother={() => {
        onwrite({ time: '' });
        line?.querySelector<HTMLElement>('.cell:last-child input')?.focus();
      }}
    />
  {:else}
    <Evidence view={play.view} {isOpened} evidence={texts.evidence} onchange={attach} />
  {/if}
</SheetForm>

<style>
  fieldset {
    padding: 0.7rem 0.9rem 0.75rem;
  }
  .numbers {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.4rem;
  }
  .numbers button {
    flex: 1 0 var(--touch);
    padding: 0 0.2rem;
    font: 700 var(--text-4) / 1 var(--font-display);
  }
  .numbers [aria-pressed='true'] {
    border-color: var(--action);
    box-shadow: inset 0 0 0 1px var(--action);
  }
  .others:empty {
    display: none;
  }
  b {
    font: 700 1.625rem / 1.2 var(--font-display);
  }
</style>
