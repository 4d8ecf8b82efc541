<script lang="ts">
  import { acceptorOf, type Seat } from '../../../../shared/engine/game/seats.ts';
  import { movesNamed, positionsOf } from '../../../../shared/protocols/paxos/puzzles/moves.ts';
  import { PUZZLES } from '../../../../shared/protocols/paxos/puzzles/puzzles.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { RepairProps } from '../../../learning/puzzles/kit.ts';
  import type { Scene } from '../../../learning/puzzles/scene.ts';
  import Rewind from './Rewind.svelte';
  import { sceneOf } from './scene.ts';

  /** The student is the second officer, who can't see that a time is chosen. They find phase 1 here. */
  let { onanswer }: RepairProps = $props();

  const PUZZLE = PUZZLES['no-report'];
  const ASKED = acceptorOf(1);
  const after = (moves: string): Scene => sceneOf(PUZZLE, positionsOf(PUZZLE, movesNamed(PUZZLE, moves.split(' '))));

  const questions = $derived.by(() => {
    const [chosen, overruled] = [after('s10 d11 d12'), after('s10 d11 d12 s20 d21 d22')];
    const seeing = (...seats: readonly Seat[]): Scene => ({
      ...chosen,
      campOf(seat) {
        const camp = chosen.campOf(seat);
        const lines = camp.lines.map((line) => (line.look === 'chosen' ? { ...line, look: undefined } : line));
        return { ...camp, lines: seats.includes(seat) ? lines : [{ entry: '?' }] };
      },
      active: 'P2',
      stops: [],
      used: seats.includes(ASKED) ? [{ from: 'P2', to: ASKED }] : [],
    });
    return [
      {
        words: m.blind_move(),
        scene: seeing('P2'),
        answers: [
          { id: 'wait', label: m.blind_wait(), objection: m.blind_wait_fails(), scene: overruled },
          { id: 'ask', label: m.blind_ask() },
          { id: 'quit', label: m.blind_quit(), objection: m.blind_quit_fails() },
        ],
      },
      {
        words: m.blind_report(),
        scene: seeing('P2', ASKED),
        answers: [
          { id: 'adopt', label: '06:00' },
          { id: 'insist', label: '07:00', objection: m.blind_insist_fails(), scene: overruled },
          { id: 'nothing', label: m.blind_nothing(), objection: m.blind_nothing_fails() },
        ],
      },
    ] as const;
  });
</script>

<Rewind heading={m.blind_heading()} {questions} {onanswer} />
