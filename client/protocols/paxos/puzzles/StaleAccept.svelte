<script lang="ts">
  import { acceptorOf, proposerOf } from '#shared/engine/game/seats.ts';
  import { staleAcceptIn } from '#shared/protocols/paxos/puzzles/advice.ts';
  import { moveId, play, positionsOf, withGeneral } from '#shared/protocols/paxos/puzzles/moves.ts';
  import { opening, type Move } from '#shared/protocols/paxos/puzzles/position.ts';
  import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
  import { m } from '#messages';
  import type { RepairProps } from '#client/learning/puzzles/kit.ts';
  import Rewind from './Rewind.svelte';
  import { boardPositionOf } from './board-position.ts';
  import { proposalLabel } from './words.ts';

  /**
   * The student's attack stops at the accept that made a reply untrue, and they take that general's place. They discover
   * the promise here, so nothing on this screen names it.
   */
  let { attack, onanswer }: RepairProps = $props();

  const PUZZLE = PUZZLES['no-promise'];
  const game = $derived(positionsOf(PUZZLE, attack as readonly Move[]));

  const rewind = $derived.by(() => {
    const stale = staleAcceptIn(game);
    if (stale === null) return null;
    const { at, move, general, officer, n } = stale;
    const about = { ...stale, proposal: proposalLabel(PUZZLE.plan, stale.proposal) };
    const show = (positions: typeof game) => ({
      ...boardPositionOf(PUZZLE, positions),
      active: acceptorOf(general),
      used: [],
    });
    const before = game.slice(0, at);
    const refusal = play(PUZZLE, withGeneral(before.at(-1) ?? opening(PUZZLE), general, { promised: n }), move);
    const letter = { id: 'warning', title: m.stale_warning(), label: m.stale_warning(), look: 'lost' } as const;
    const warned = { ...show(game), stops: [{ from: acceptorOf(general), to: proposerOf(officer), row: 1, letter }] };
    const questions = [
      {
        words: m.stale_move(about),
        picture: show(before),
        hinted: moveId(move),
        answers: [
          { id: 'accept', label: m.stale_accept(), objection: m.stale_accept_fails(about), picture: show(game) },
          { id: 'warn', label: m.stale_warn(), objection: m.stale_warn_fails(), picture: warned },
          { id: 'refuse', label: m.stale_refuse() },
        ],
      },
      {
        words: m.stale_rule(about),
        picture: show([...before, refusal]),
        answers: [
          { id: 'all', label: m.stale_all(), objection: m.stale_all_fails(about) },
          { id: 'lower', label: m.stale_lower(about) },
          { id: 'others', label: m.stale_others(about), objection: m.stale_others_fails(about) },
        ],
      },
    ] as const;
    return { heading: m.stale_heading(about), questions };
  });
</script>

{#if rewind !== null}<Rewind {...rewind} {onanswer} />{/if}
