<script lang="ts">
  import type { ChosenPair, Since, Verdict } from '../../../shared/paxos/judge/verdict.ts';
  import { isAcceptor, type Seat } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SeatName from '../../parts/SeatName.svelte';
  import EventLink from '../../parts/EventLink.svelte';
  import { dawnWords } from '../words/outcome.ts';

  interface Props {
    verdict: Verdict;
    /** A lesson is won by reaching its goals, so its battle is described instead of being called a victory or a defeat. */
    inLesson?: boolean;
  }
  let { verdict, inLesson = false }: Props = $props();

  /** How often one time is shown as chosen again before the rest is only counted. */
  const SHOWN = 4;

  const byValue = $derived(
    [...new Set(verdict.chosen.map(({ value }) => value))].map((value) => ({
      value,
      pairs: verdict.chosen.filter((pair) => pair.value === value),
    })),
  );
  const knew = $derived(since(verdict.knows));
  const told = $derived(since(verdict.told));
  const battle = $derived(verdict.battle);

  function since(seats: Readonly<Record<string, Since | null>>): readonly (Since & { seat: Seat })[] {
    return Object.entries(seats)
      .flatMap(([seat, first]) => (first ? [{ ...first, seat: seat as Seat }] : []))
      .sort((a, b) => a.seq - b.seq);
  }

  function agreementWords(): string {
    if (verdict.outcome === 'broken') return m.agreement_broken();
    return verdict.chosen.length === 0 ? m.agreement_untested() : m.agreement_kept();
  }

  function pairWords({ n, seq }: ChosenPair, again: boolean): string {
    return again ? m.chosen_again({ n, seq }) : m.chosen_first({ n, seq });
  }

  function battleWords(): string {
    // Nothing is called well earned beside an unsafe move.
    if (inLesson || (battle.earned && verdict.quadrant !== 'sound')) return dawnWords(battle);
    switch (battle.outcome) {
      case 'victory':
        return battle.earned ? m.battle_victory_earned() : m.battle_victory_luck();
      case 'defeat':
        return m.battle_defeat();
      case 'stalemate':
        return m.battle_stalemate();
    }
  }

  function orderWords({ value, justified }: Verdict['battle']['armies'][number]): string {
    if (value === null) return m.army_holds();
    return justified ? m.army_attacks({ value }) : m.army_attacks_guessing({ value });
  }
</script>

<dl>
  <dt class="muted">{m.line_agreement()}</dt>
  <dd class="stack-1" class:broken={verdict.outcome === 'broken'}>{agreementWords()}</dd>

  <dt class="muted">{m.line_chosen()}</dt>
  <dd class="stack-1">
    {#each byValue as { value, pairs } (value)}
      <p class="chosen">
        <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
        <b>{value}</b>
        {#each pairs.slice(0, SHOWN) as pair, i (pair.seq)}<EventLink
            seq={pair.seq}
            words={pairWords(pair, i > 0)}
          />{/each}
        {#if pairs.length > SHOWN}<span>{m.and_more({ count: pairs.length - SHOWN })}</span>{/if}
      </p>
    {:else}{m.chosen_none()}{/each}
  </dd>

  <dt class="muted">{m.line_knew()}</dt>
  <dd class="stack-1">
    {#each knew as { seat, value, seq } (seat)}
      <p class="player"><SeatName who={seat} /><EventLink {seq} words={m.knew_since({ value, seq })} /></p>
    {:else}{m.knew_nobody()}{/each}
    {#if knew.length > 0 && !knew.some(({ seat }) => isAcceptor(seat))}<p class="quiet">{m.knew_no_general()}</p>{/if}
  </dd>

  {#if told.length > 0}
    <dt class="muted">{m.line_told()}</dt>
    <dd class="stack-1">
      {#each told as { seat, value, seq } (seat)}
        <p class="player"><SeatName who={seat} /><EventLink {seq} words={m.knew_since({ value, seq })} /></p>
      {/each}
    </dd>
  {/if}

  <dt class="muted">{m.line_battle()}</dt>
  <dd class="stack-1">
    <p>
      {#if battle.value !== null}<b>{battle.value}</b>{/if}
      {battleWords()}
    </p>
    {#if battle.outcome !== 'stalemate'}
      {#each battle.armies as army (army.army)}
        <p class="player"><SeatName who="army {army.army}" /><span>{orderWords(army)}</span></p>
      {/each}
    {/if}
  </dd>
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-2) var(--s-4);
    align-content: start;
  }
  dt {
    font: var(--slanted) var(--text-2) / 1.6 var(--font-display);
  }
  dd {
    line-height: 1.6;
    overflow-wrap: anywhere;
  }
  .broken {
    font-weight: 700;
    color: var(--violation);
  }
  /* Gaps instead of commas: each language has its own punctuation. */
  .chosen,
  .player {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6rem;
  }
  .chosen .icon {
    width: 1.05rem;
    height: 1.05rem;
    margin-top: 0.2rem;
  }
  @media (max-width: 600px) {
    dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    dd {
      margin-bottom: var(--s-3);
    }
  }
</style>
