/** Describes a position of Raft for the board. */
import { acceptorOf, armyOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import { game } from '../../../../shared/protocols/raft/moves.ts';
import {
  GENERALS,
  moveId,
  NAMES,
  partingOf,
  type Challenge,
  type Delivery,
  type Id,
  type Position,
} from '../../../../shared/protocols/raft/position.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { drawing, type Camp, type Posted, type Scene } from '../../../learning/puzzles/scene.ts';
import { capitalised } from '../../../ui/words/text.ts';
import Logs from './Logs.svelte';
import Routes from './Routes.svelte';
import { factsOf, moveWords } from './words.ts';

const seatOf = (id: Id): Seat => acceptorOf(id + 1);

function posted(challenge: Challenge, position: Position, letter: Delivery): Posted {
  const facts = factsOf(position, letter);
  const { isIdle } = game.play(challenge, position, letter);
  const move = capitalised(moveWords(position, letter));
  return {
    id: moveId(letter),
    from: seatOf(letter.from),
    title: m.raft_board_letter(facts),
    detail: [
      ...(letter.kind === 'request' ? [] : [`${facts.step}: ${facts.place}`]),
      ...(letter.kind === 'append' && facts.entry !== letter.term ? [m.raft_board_entry_term(facts)] : []),
      m.raft_board_signature(facts),
    ].join('\n'),
    label: isIdle ? m.raft_board_idle({ move }) : move,
    look: letter.kind === 'request' ? 'ask' : 'tell',
    isIdle,
  };
}

function campOf(challenge: Challenge, position: Position, id: Id): Camp {
  const { term, role, votedFor } = position.generals[id];
  const moves = game.legalMoves(challenge, position);
  const vote = votedFor === null ? m.raft_board_no_vote() : m.raft_board_vote({ who: NAMES[votedFor] });
  return {
    name: m.raft_board_general({ who: NAMES[id] }),
    lines: [
      {
        label: m.raft_board_term({ term }),
        entry: m.raft_board_role({ role }),
        look: role === 'leader' ? 'strong' : undefined,
      },
      id === challenge.cutOff ? { entry: m.raft_board_cut_off(), look: 'alarm' } : { entry: vote, look: 'note' },
    ],
    room: 2,
    kept: 'notebook',
    powers: moves
      .filter((move) => 'at' in move && move.at === id)
      .map((move) => ({
        id: moveId(move),
        title: m.raft_board_power(move),
        label: capitalised(moveWords(position, move)),
      })),
    inbox: moves.flatMap((move) => ('to' in move && move.to === id ? [posted(challenge, position, move)] : [])),
  };
}

function lastMoveIn({ last, refusal }: Position): Pick<Scene, 'active' | 'used' | 'delivered' | 'reply'> {
  if (last === null || 'at' in last) return { active: last === null ? undefined : seatOf(last.at), used: [] };
  const [from, to] = [seatOf(last.from), seatOf(last.to)];
  const reply = refusal === null && last.kind !== 'march' ? { from: to, to: from, text: '✓' } : undefined;
  return { active: to, used: [{ from, to }], delivered: { from, to, row: 0 }, reply };
}

export function sceneOf(challenge: Challenge, positions: readonly Position[]): Scene {
  const position = positions.at(-1) ?? game.opening(challenge);
  const { generals } = position;
  return {
    ...lastMoveIn(position),
    turn: positions.length - 1,
    far: GENERALS.map(seatOf),
    near: [],
    campOf: (seat) => campOf(challenge, position, (armyOf(seat) - 1) as Id),
    targets: 'far',
    rows: 3,
    stops: [],
    chart: drawing(Logs, {
      generals: generals.map(({ log, route }) => ({ log, route })),
      parting: partingOf(position),
    }),
    finale: drawing(Routes, { routes: generals.map(({ route }) => route) }),
  };
}
