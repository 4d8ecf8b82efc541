<script lang="ts">
  import { positionsOf } from '#shared/protocols/paxos/puzzles/moves.ts';
  import type { Move } from '#shared/protocols/paxos/puzzles/position.ts';
  import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
  import type { RepairProps } from '#client/learning/puzzles/kit.ts';
  import { m } from '#messages';
  import Rewind from './Rewind.svelte';
  import { boardPositionOf } from './board-position.ts';

  /** The student takes the place of the officer who added up two different numbers, and decides what "chosen" means. */
  let { attack, onanswer }: RepairProps = $props();

  const PUZZLE = PUZZLES['same-number'];

  const questions = $derived.by(() => {
    const start = boardPositionOf(PUZZLE, positionsOf(PUZZLE, PUZZLE.prologue ?? []));
    const end = boardPositionOf(PUZZLE, positionsOf(PUZZLE, attack as readonly Move[]));
    const answers = [
      { id: 'any', label: m.mixed_any(), objection: m.mixed_any_fails(), picture: end },
      { id: 'same', label: m.mixed_same() },
      { id: 'all', label: m.mixed_all(), objection: m.mixed_all_fails() },
    ];
    return [{ words: m.mixed_move(), picture: { ...start, active: 'P3', used: [] }, answers }] as const;
  });
</script>

<Rewind heading={m.blind_heading({ officer: 3 })} {questions} {onanswer} />
