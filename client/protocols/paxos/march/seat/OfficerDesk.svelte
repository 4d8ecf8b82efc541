<script lang="ts">
  import type { PlayerView } from '../../../../../shared/protocols/paxos/play/view.ts';
  import type { Offer } from '../../../../game/seat/offer.ts';
  import { held } from '../../../../game/seat/places.svelte.ts';
  import Stamps from '../../../../game/seat/Stamps.svelte';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import type { Proof } from '../../desk/letters.ts';
  import { ballotLabel } from '../../words/letters.ts';
  import type { MarchOfficer } from './officer.svelte.ts';
  import type { OfficerStep } from './open-step.svelte.ts';
  import Steps from './Steps.svelte';

  /** An officer's desk at a fort: the stamps of one step, above all the steps in order. */
  interface Props {
    view: () => PlayerView;
    officer: MarchOfficer;
    /** The step that the letters call for. Null while the officer has to wait. */
    due: OfficerStep | null;
  }
  let { view, officer, due }: Props = $props();

  /** The forts have the keys A to L. */
  const STEPS = [
    { step: 'ask', name: m.desk_ask, key: 'Q' },
    { step: 'propose', name: m.desk_propose, key: 'P' },
    { step: 'attack', name: m.desk_step_attack, key: 'T' },
  ] as const;
  const nameOf = (step: OfficerStep): string => STEPS.find((one) => one.step === step)?.name() ?? '';

  const { choices, turn } = $derived(officer);
  const numbers = held(
    () => turn.layout,
    () => choices.numbers,
  );

  function asking(n: number): readonly Offer[] {
    const label = m.desk_ask_label({ n });
    if (choices.reaches !== undefined)
      return choices.reaches.map(({ title, ask }) => ({
        key: `ask ${n} ${title}`,
        title,
        detail: label,
        onpress: () => ask(n),
      }));
    const title = numbers.value.length === 1 ? label : ballotLabel(n);
    const detail = view().proposer.prepared.has(n) ? m.desk_used() : '';
    return [{ key: `ask ${n}`, title, detail, label, onpress: () => choices.ask(n) }];
  }

  const proposing = (time: string): Offer => ({
    key: `propose ${time}`,
    title: m.desk_propose_label({ time }),
    detail: time === choices.proposed ? m.desk_resend() : time === view().header.wish ? m.desk_yours() : '',
    label: m.desk_propose_label({ time }),
    onpress: () => choices.propose(time),
  });

  const proving = (proof: Proof): Offer => ({
    key: `prove ${proof.value}`,
    title: m.desk_attack(proof),
    onpress: () => choices.prove(proof),
  });

  /** An open step that isn't due gains a stamp for the one that is. */
  function leadingTo(step: OfficerStep): Offer {
    const isAgain = step === 'ask' && view().proposer.highest > 0;
    const title = isAgain ? m.desk_ask_again() : m.desk_go_to({ step: nameOf(step) });
    return { key: isAgain ? 'again' : `open ${step}`, title, class: 'due', onpress: () => turn.open(step) };
  }

  const offers = $derived([
    ...(turn.step === 'ask' ? numbers.value.flatMap(asking) : []),
    ...(turn.step === 'propose' ? choices.times.map(proposing) : []),
    ...(turn.step === 'attack' ? choices.proofs.map(proving) : []),
    ...(due !== null && due !== turn.step ? [leadingTo(due)] : []),
  ]);
  /** The march is an exam, so stamps recede only while no reply has come at all. */
  const isEarly = $derived.by(() => {
    const { header, received, sent } = view();
    if (due === turn.step || turn.step === 'ask') return false;
    return (
      header.level !== 'exam' || (due === null && [...received.values()].every(({ after }) => after < sent.length))
    );
  });
</script>

{#key turn.layout}
  {#if offers.length === 0}
    <p class="muted small">{turn.step === 'propose' ? m.desk_ask_first() : m.desk_propose_first()}</p>
  {:else}<Stamps label={nameOf(turn.step)} {offers} step={isEarly ? 'ahead' : undefined} />{/if}
{/key}
<Steps steps={STEPS} open={turn.step} {due} onopen={turn.open} />

<style>
  p {
    display: grid;
    place-content: center;
    height: 3.25rem;
    text-align: center;
  }
</style>
