<script lang="ts">
  import { acceptorOf, armiesOf, armyOf, isAcceptor } from '#shared/engine/game/seats.ts';
  import { positionsOf } from '#shared/protocols/paxos/puzzles/moves.ts';
  import { officerIn, opening, type Move } from '#shared/protocols/paxos/puzzles/position.ts';
  import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
  import type { RepairProps } from '#client/learning/puzzles/kit.ts';
  import type { BoardPosition, CampLabel } from '#client/learning/puzzles/board-position.ts';
  import { m } from '#messages';
  import Rewind from './Rewind.svelte';
  import { reportLine, boardPositionOf } from './board-position.ts';
  import { proposalLabel } from './words.ts';

  /** The student takes the place of the officer with two reports, and supposes what the silent general may have accepted. */
  let { attack, onanswer }: RepairProps = $props();

  const PUZZLE = PUZZLES['first-report'];
  const OFFICER = 3;
  const NEWER = { n: 2, value: '07:00' };

  const questions = $derived.by(() => {
    const game = positionsOf(PUZZLE, attack as readonly Move[]);
    const { heard } = officerIn(game.at(-1) ?? opening(PUZZLE), OFFICER);
    const general = armiesOf(3).find((one) => heard.every((report) => report.general !== one)) ?? 0;
    const end = boardPositionOf(PUZZLE, game);

    function linesOf(army: number): readonly CampLabel[] {
      const accepted = heard.find((report) => report.general === army)?.accepted;
      if (accepted) return [{ label: m.puzzle_vote(), entry: proposalLabel(PUZZLE.plan, accepted) }];
      return [
        { entry: m.silent_suppose(), look: 'note' },
        { entry: `${proposalLabel(PUZZLE.plan, NEWER)}?`, look: 'unmatched' },
      ];
    }
    const fog: BoardPosition = {
      ...end,
      campOf(seat) {
        const camp = { ...end.campOf(seat), start: undefined };
        if (isAcceptor(seat)) return { ...camp, lines: linesOf(armyOf(seat)) };
        return { ...camp, lines: seat === 'P3' ? heard.map((report) => reportLine(PUZZLE.plan, report)) : [] };
      },
      active: acceptorOf(general),
      stops: [],
      used: heard.map((report) => ({ from: 'P3', to: acceptorOf(report.general) })),
    };
    const objection = m.silent_overrules();
    const answers = [
      { id: 'older', label: '06:00', objection },
      { id: 'newer', label: NEWER.value },
      { id: 'own', label: '08:00', objection },
    ];
    return [{ words: m.silent_move({ general }), picture: fog, answers }] as const;
  });
</script>

<Rewind heading={m.blind_heading({ officer: OFFICER })} {questions} {onanswer} />
