<script lang="ts">
  import { acceptorOf, type Seat } from '#shared/engine/game/seats.ts';
  import { positionsOf } from '#shared/protocols/paxos/puzzles/moves.ts';
  import { officerIn, opening, type Move } from '#shared/protocols/paxos/puzzles/position.ts';
  import { PUZZLES, roundMoves } from '#shared/protocols/paxos/puzzles/puzzles.ts';
  import { m } from '#messages';
  import type { RepairProps } from '#client/learning/puzzles/kit.ts';
  import type { BoardPosition } from '#client/learning/puzzles/board-position.ts';
  import Rewind from './Rewind.svelte';
  import { reportLine, boardPositionOf } from './board-position.ts';

  /** The student plays the second officer, who can't see that a time is chosen, and so discovers phase 1. */
  let { attack, onanswer }: RepairProps = $props();

  const PUZZLE = PUZZLES['no-report'];

  const questions = $derived.by(() => {
    // The same generals accept each time as in the attack that the student has just seen.
    const end = positionsOf(PUZZLE, attack as readonly Move[]).at(-1) ?? opening(PUZZLE);
    const roundOf = (officer: number): readonly Move[] => roundMoves(officer, ...officerIn(end, officer).acceptedBy);
    const chosen = boardPositionOf(PUZZLE, positionsOf(PUZZLE, roundOf(1)));
    const overruled = boardPositionOf(PUZZLE, positionsOf(PUZZLE, [...roundOf(1), ...roundOf(2)]));
    const general = Math.min(...officerIn(end, 1).acceptedBy);
    const asked = acceptorOf(general);
    const report = reportLine(PUZZLE.plan, { general, accepted: { n: 1, value: '06:00' } });

    const withReport = (picture: BoardPosition): BoardPosition => ({
      ...picture,
      campOf(seat) {
        const camp = picture.campOf(seat);
        return seat === 'P2' ? { ...camp, lines: [...camp.lines, report] } : camp;
      },
    });
    const seeing = (...seats: readonly Seat[]): BoardPosition => ({
      ...chosen,
      campOf(seat) {
        const camp = chosen.campOf(seat);
        const lines = camp.lines.map((line) => (line.look === 'chosen' ? { ...line, look: undefined } : line));
        return { ...camp, lines: seats.includes(seat) ? lines : [{ entry: '?' }] };
      },
      active: 'P2',
      stops: [],
      used: seats.includes(asked) ? [{ from: 'P2', to: asked }] : [],
    });
    return [
      {
        words: m.blind_move(),
        picture: seeing('P2'),
        answers: [
          { id: 'wait', label: m.blind_wait(), objection: m.blind_wait_fails(), picture: overruled },
          { id: 'ask', label: m.blind_ask() },
          { id: 'quit', label: m.blind_quit(), objection: m.blind_quit_fails() },
        ],
      },
      {
        words: m.blind_report({ general }),
        picture: withReport(seeing('P2', asked)),
        answers: [
          { id: 'adopt', label: '06:00' },
          { id: 'insist', label: '07:00', objection: m.blind_insist_fails(), picture: withReport(overruled) },
          { id: 'nothing', label: m.blind_nothing(), objection: m.blind_nothing_fails({ general }) },
        ],
      },
    ] as const;
  });
</script>

<Rewind heading={m.blind_heading({ officer: 2 })} {questions} {onanswer} />
