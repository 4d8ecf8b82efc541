<script lang="ts">
  import type { FortView } from '#shared/protocols/paxos/march/view.ts';
  import type { Offer } from '#client/game/seat/offer.ts';
  import { heldUntilChange } from '#client/game/seat/stable-slots.svelte.ts';
  import Stamps from '#client/game/seat/Stamps.svelte';
  import { m } from '#messages';
  import { chosenEvidenceIn, timeOptionsIn } from '../../desk/letters.ts';
  import { waitOffer } from '../../desk/offers.ts';
  import { ballotLabel } from '../../words/letters.ts';
  import type { MarchOfficer } from './officer.svelte.ts';
  import type { OfficerStep } from './open-step.svelte.ts';

  /** An officer's desk at a fort: the stamps of one step, above all the steps in order. */
  interface Props {
    page: FortView;
    officer: MarchOfficer;
    /** The step that the letters call for. Null until the first yes. */
    due: OfficerStep | null;
  }
  let { page, officer, due }: Props = $props();

  /** The shortcut keys avoid A to L, which select the forts. */
  const STEPS = [
    { step: 'ask', name: m.desk_ask, key: 'Q' },
    { step: 'propose', name: m.desk_propose, key: 'P' },
    { step: 'attack', name: m.desk_step_attack, key: 'T' },
  ] as const;
  const nameOf = (step: OfficerStep): string => STEPS.find((one) => one.step === step)?.name() ?? '';

  const { turn } = $derived(officer);
  const numbers = heldUntilChange(
    () => turn.layout,
    () => officer.numbers,
  );

  function asking(n: number): readonly Offer[] {
    const label = m.desk_ask_label({ n });
    if (officer.reaches.length > 0)
      return officer.reaches.map(({ title, covers }) => ({
        key: `ask ${n} ${title}`,
        title,
        detail: label,
        onpress: () => officer.ask(n, covers),
      }));
    const title = numbers.value.length === 1 ? label : ballotLabel(n);
    const detail = page.view.proposer.prepared.has(n) ? m.desk_used() : '';
    return [{ key: `ask ${n}`, title, detail, label, onpress: () => officer.ask(n) }];
  }

  function stampsOf(step: OfficerStep): readonly Offer[] {
    if (step === 'ask') return numbers.value.flatMap(asking);
    const { ballot, view } = page;
    const proposal = ballot?.value ? { n: ballot.n, value: ballot.value } : null;
    if (step === 'attack')
      return chosenEvidenceIn(officer.replies, proposal).map((proof) => ({
        key: `prove ${proof.value}`,
        title: m.desk_attack(proof),
        onpress: () => officer.attack(proof),
      }));
    if (ballot === null) return [];
    return (proposal ? [proposal.value] : timeOptionsIn(view, officer.replies)).map((time) => ({
      key: `propose ${time}`,
      title: m.desk_propose_label({ time }),
      detail: proposal ? m.desk_resend() : time === view.header.wish ? m.desk_yours() : '',
      label: m.desk_propose_label({ time }),
      onpress: () => officer.propose(time),
    }));
  }

  /** A stamp that leads to the step that is due, for when another step is open. */
  function leadingTo(step: OfficerStep): Offer {
    const isAgain = step === 'ask' && page.view.proposer.highest > 0;
    const title = isAgain ? m.desk_ask_again() : m.desk_go_to({ step: nameOf(step) });
    return { key: isAgain ? 'again' : `open ${step}`, title, onpress: () => turn.open(step) };
  }

  /** Changes with each of the officer's moves and each letter, which both release Wait. */
  const moment = $derived(`${turn.layout} ${page.view.count}`);
  let waitingAt = $state<string | null>(null);

  const moves = $derived([...stampsOf(turn.step), ...(due !== null && due !== turn.step ? [leadingTo(due)] : [])]);
  const waiting = $derived(waitOffer(() => (waitingAt = waitingAt === moment ? null : moment), waitingAt === moment));
  const offers = $derived(page.ballot === null || turn.step === 'ask' ? moves : [...moves, waiting]);
</script>

{#key turn.layout}
  {#if offers.length === 0}
    <p class="muted small">{turn.step === 'propose' ? m.desk_ask_first() : m.desk_propose_first()}</p>
  {:else}
    <Stamps label={nameOf(turn.step)} {offers} />
  {/if}
{/key}
<!-- Each step can be opened at any time, so that a mistake stays possible. -->
<ol class="small" aria-label={m.desk_steps()}>
  {#each STEPS as { step, name, key } (step)}
    <li class={{ due: step === due && step !== turn.step }}>
      <button
        class="bare-button"
        type="button"
        aria-current={step === turn.step ? 'true' : undefined}
        aria-keyshortcuts={key}
        onclick={() => turn.open(step)}
      >
        <i aria-hidden="true"></i>{name()}
      </button>
    </li>
  {/each}
</ol>

<style>
  p {
    display: grid;
    place-content: center;
    height: 3.25rem;
    text-align: center;
  }
  ol {
    position: relative;
    /* Above the overlay that blocks taps while the desk changes, because a step's button never changes its meaning. */
    z-index: 1;
    display: grid;
    grid-auto-columns: minmax(min-content, 1fr);
    grid-auto-flow: column;
    margin-bottom: calc(-1 * var(--s-1));
    counter-reset: step;
  }
  button {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 3px;
    width: 100%;
    padding: 2px 0;
    border-top: 3px solid var(--edge);
    color: var(--ink-2);
    white-space: nowrap;
    counter-increment: step;
    min-height: var(--touch);
    outline-offset: -3px;
  }
  i {
    flex: none;
    width: 1.0625rem;
    border: 1px solid;
    border-radius: 50%;
    font: 700 var(--text-1) / 0.9375rem var(--font-body);
    text-align: center;
  }
  i::before {
    content: counter(step);
  }
  [aria-current] {
    border-color: var(--action);
    color: var(--ink);
  }
  [aria-current] i {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
  }
  .due button {
    text-decoration: underline 2px;
    color: var(--ink);
  }
  .due i {
    animation: beckon var(--t-mark) 4;
  }
  @keyframes beckon {
    50% {
      transform: scale(1.4);
    }
  }
  @media (min-width: 62rem) {
    ol {
      font-size: var(--text-2);
    }
  }
</style>
