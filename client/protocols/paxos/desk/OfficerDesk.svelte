<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
  import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { held } from '../../../game/seat/places.svelte.ts';
  import Stamps, { type Offer } from '../../../game/seat/Stamps.svelte';
  import Steps from '../../../game/seat/Steps.svelte';
  import { ballotLabel } from '../words/letters.ts';
  import type { Choices } from './choices.ts';
  import type { Proof } from './pins.ts';
  import type { OpenStep } from './open-step.svelte.ts';
  import { namedSteps, stepName, type OfficerStep } from './steps.ts';

  /** An officer's desk, in a lesson, a battle or at a fort: the stamps of one step, above all the steps in order. */
  interface Props {
    view: () => PlayerView;
    choices: Choices;
    /** The army's orders. Without them, one tap proves, announces and attacks. */
    orders?: readonly Offer[];
    /** A lesson wants the proof, but not yet the announcement. */
    isQuiet?: boolean;
    turn: OpenStep;
    /** The step that the letters call for: null while the officer has to wait, and missing if the desk doesn't say. */
    due?: OfficerStep | null | undefined;
    /** A lesson keeps the desk at one step. */
    isLocked?: boolean;
    /** The lesson explains its steps itself. */
    hidesSteps?: boolean;
    /** The move whose stamp is pointed at. */
    shown?: PlayerCommand | null;
    /** Takes the place of the open step's stamps. */
    instead?: Snippet | undefined;
  }
  let {
    view,
    choices,
    orders,
    isQuiet = false,
    turn,
    due,
    isLocked = false,
    hidesSteps = false,
    shown = null,
    instead,
  }: Props = $props();

  const steps = $derived<readonly OfficerStep[]>(
    orders ? ['ask', 'propose', 'announce', 'attack'] : ['ask', 'propose', 'attack'],
  );
  const numbers = held(
    () => turn.layout,
    () => choices.numbers,
  );

  const asking = (n: number): Offer => ({
    key: `ask ${n}`,
    title: numbers.value.length === 1 ? m.desk_ask_label({ n }) : ballotLabel(n),
    detail: view().proposer.prepared.has(n) ? m.desk_used() : '',
    label: m.desk_ask_label({ n }),
    hinted: shown?.type === 'prepare' && shown.n === n,
    onpress: () => choices.ask(n),
  });

  const reaching = (n: number): readonly Offer[] | undefined =>
    choices.reaches?.map(({ title, ask }) => ({
      key: `ask ${n} ${title}`,
      title,
      detail: m.desk_ask_label({ n }),
      onpress: () => ask(n),
    }));

  function proposing(time: string, n: number): Offer {
    const { proposer, header } = view();
    const usual = proposer.accepts.get(n)?.has(time) ? m.desk_resend() : time === header.wish ? m.desk_yours() : '';
    return {
      key: `propose ${n} ${time}`,
      title: time,
      detail: choices.rounds.length > 1 ? m.desk_with({ n }) : usual,
      label: m.desk_propose_label({ time }) + (n === choices.rounds[0] ? '' : ` ${m.desk_with({ n })}`),
      hinted: shown?.type === 'accept' && shown.value === time && shown.n === n,
      onpress: () => choices.propose(time, n),
    };
  }

  function proving(proof: Proof): Offer {
    const label = (orders === undefined ? m.desk_attack : isQuiet ? m.desk_declare : m.desk_announce)(proof);
    return {
      key: `prove ${proof.value}`,
      title: choices.room > 3 ? proof.value : label,
      label,
      hinted: (shown?.type === 'claim' || shown?.type === 'announce') && shown.value === proof.value,
      onpress: () => choices.prove(proof),
    };
  }

  const offers = $derived.by(() => {
    if (turn.step === 'ask') return numbers.value.flatMap((n) => reaching(n) ?? asking(n));
    if (turn.step === 'attack' && orders) return orders;
    const own =
      turn.step === 'propose'
        ? choices.rounds.flatMap((n) => choices.times.map((time) => proposing(time, n)))
        : choices.proofs.map(proving);
    const again: Offer = { key: 'again', class: 'due', title: m.desk_ask_again(), onpress: () => turn.open('ask') };
    return due === 'ask' && own.length > 0 ? [...own, again] : own;
  });
</script>

{#key turn.layout}
  {#if instead}{@render instead()}
  {:else if offers.length === 0}
    <p class="muted small">{turn.step === 'propose' ? m.desk_ask_first() : m.desk_propose_first()}</p>
  {:else}
    <Stamps
      label={stepName(turn.step)}
      {offers}
      spare={turn.step === 'propose' && due === null ? m.desk_reports_here() : ''}
      room={turn.step === 'ask' ? 1 : choices.room * (turn.step === 'propose' ? choices.rounds.length : 1)}
      step={due === undefined || turn.step === 'ask' || due === turn.step ? undefined : 'ahead'}
    />
  {/if}
{/key}
{#if !hidesSteps}<Steps
    steps={namedSteps(steps)}
    open={turn.step}
    due={isLocked ? null : (due ?? null)}
    onopen={isLocked ? undefined : turn.open}
  />{/if}

<style>
  p {
    display: grid;
    place-content: center;
    height: 3.25rem;
    text-align: center;
  }
</style>
