<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
  import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { held } from '../../../game/seat/places.svelte.ts';
  import type { Offer } from '../../../game/seat/offer.ts';
  import Stamps from '../../../game/seat/Stamps.svelte';
  import Steps from '../../../game/seat/Steps.svelte';
  import { ballotLabel } from '../words/letters.ts';
  import { isBattle } from './battle.ts';
  import type { Choices } from './choices.ts';
  import { isUnanswered, type Proof } from './pins.ts';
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
    /** The step that a battle's desk follows. */
    lead?: OfficerStep | null;
    /** A lesson keeps the desk at one step. */
    isLocked?: boolean;
    /** The lesson explains its steps itself. */
    hidesSteps?: boolean;
    /** The move whose stamp is pointed at. */
    shown?: PlayerCommand | null;
    /** Takes the place of the open step's stamps, and is given the one that leads forward. */
    instead?: Snippet<[readonly Offer[]]> | undefined;
  }
  let {
    view,
    choices,
    orders,
    isQuiet = false,
    turn,
    due,
    lead = null,
    isLocked = false,
    hidesSteps = false,
    shown = null,
    instead,
  }: Props = $props();

  const steps = $derived<readonly OfficerStep[]>(
    orders ? ['ask', 'propose', 'announce', 'attack'] : ['ask', 'propose', 'attack'],
  );
  const inBattle = $derived(isBattle(view().header));
  const isCrowded = $derived(choices.room > 3);
  const numbers = held(
    () => turn.layout,
    () => choices.numbers,
  );

  const asking = (n: number): Offer => ({
    key: `ask ${n}`,
    title: n === choices.next || numbers.value.length === 1 ? m.desk_ask_label({ n }) : ballotLabel(n),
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
    const isReported = [...(proposer.promises.get(n)?.values() ?? [])].some((report) => report?.value === time);
    const [yours, others] = isReported ? [m.desk_yours_reported(), m.desk_reported()] : [m.desk_yours(), ''];
    const usual = proposer.accepts.get(n)?.has(time) ? m.desk_resend() : time === header.wish ? yours : others;
    return {
      key: `propose ${n} ${time}`,
      title: time,
      detail: choices.rounds.length > 1 ? m.desk_with({ n }) : usual,
      ...(inBattle &&
        (isCrowded ? { detail: m.desk_propose() } : { title: m.desk_propose_label({ time }), class: 'wordy' })),
      label: m.desk_propose_label({ time }) + (n === choices.rounds[0] ? '' : ` ${m.desk_with({ n })}`),
      hinted: shown?.type === 'accept' && shown.value === time && shown.n === n,
      onpress: () => choices.propose(time, n),
    };
  }

  function proving(proof: Proof): Offer {
    const label = (orders === undefined ? m.desk_attack : isQuiet ? m.desk_declare : m.desk_announce)(proof);
    return {
      key: `prove ${proof.value}`,
      title: isCrowded ? proof.value : label,
      detail: isCrowded && inBattle ? m.desk_announce_any() : '',
      label,
      hinted: (shown?.type === 'claim' || shown?.type === 'announce') && shown.value === proof.value,
      onpress: () => choices.prove(proof),
    };
  }

  function stampsAt(step: OfficerStep): readonly Offer[] {
    if (step === 'propose') return choices.rounds.flatMap((n) => choices.times.map((time) => proposing(time, n)));
    if (step !== 'ask') return step === 'attack' && orders ? orders : choices.proofs.map(proving);
    return choices.next === undefined ? numbers.value.flatMap((n) => reaching(n) ?? asking(n)) : [asking(choices.next)];
  }

  /** An open step that isn't due gains a stamp for the one that is. */
  function leadingTo(step: OfficerStep): Offer {
    if (step === 'ask' && choices.next !== undefined) return asking(choices.next);
    const onpress = (): void => turn.open(step);
    return step === 'ask' && view().proposer.highest > 0
      ? { key: 'again', title: m.desk_ask_again(), onpress }
      : { key: `open ${step}`, title: m.desk_go_to({ step: stepName(step) }), onpress };
  }

  const forward = $derived(due && due !== turn.step ? [{ ...leadingTo(due), class: 'due' }] : []);
  const own = $derived(stampsAt(turn.step));
  const missing = $derived(turn.step === 'propose' ? m.desk_ask_first() : m.desk_propose_first());
  /** In an exam, stamps recede only if the prompt has already said that it isn't their turn, or no reply has come at all. */
  const isEarly = $derived(
    due !== undefined &&
      due !== turn.step &&
      (lead !== null ||
        (turn.step !== 'ask' && (view().header.level !== 'exam' || (due === null && isUnanswered(view()))))),
  );
</script>

{#key turn.layout}
  {#if instead}{@render instead(turn.step === turn.laidOut ? forward : own)}
  {:else if own.length + forward.length === 0}
    <p class="muted small">{missing}</p>
  {:else}
    <Stamps
      label={stepName(turn.step)}
      offers={[...own, ...forward]}
      spare={own.length === 0 ? missing : turn.step === 'propose' && due === null ? m.desk_reports_here() : ''}
      room={turn.step === 'ask' || (turn.step === 'attack' && turn.isFollowing)
        ? 1
        : choices.room * (turn.step === 'propose' ? choices.rounds.length : 1)}
      step={isEarly ? 'ahead' : undefined}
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
