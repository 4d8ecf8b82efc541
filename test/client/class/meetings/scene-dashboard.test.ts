/** What the dashboard says about a room of students while a scene runs. */
import { describe, expect, test } from 'vitest';
import {
  updateSummary,
  newSummaryFold,
  MOVE_OVERDUE_MS,
  roomSummaryOf,
} from '#client/class/meetings/rooms/room-summary.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { nextArrival } from '#shared/engine/game/delivery.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { hasEnded } from '#shared/engine/game/state.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { act, newPlay, take, viewOf, direct, playPrologue } from '../../../support/play.ts';
import { hostedRoom } from '../../support/board.ts';
import { paxos } from '../../support/class-protocols.ts';
import { builtIn } from '../../support/lessons.ts';
import { ROOM_IDLE_MS } from '#client/class/base/protocol-parts.ts';

/** Yields the dashboard's summary whenever the students have dawdled for a minute. Then one of them moves. */
function* dawdling(id: string, people: readonly Seat[] = seatsOf(3)) {
  const settings = lessonRoomSettings(paxos, builtIn(id), false);
  const play = newPlay(gameHeader(paxos.outline, settings, id, `seed of ${id}`));
  const { state, events } = play;
  const apply = (event: GameEvent): void => take(play, event);
  const room = hostedRoom('ROOM01', { people: Object.fromEntries(people.map((seat) => [seat, {}])) });
  const watched = newWatchedGame(paxos, settings);
  const trace = newSummaryFold(settings);
  playPrologue(state, apply);
  for (const seat of seatsOf(3)) {
    const bot = !people.includes(seat);
    act(play, { type: 'seat', seat, player: bot ? null : seat, bot }, { role: 'room' }, state.at);
  }
  for (direct(state, state.at, apply); !hasEnded(state); direct(state, state.at, apply)) {
    const due = nextArrival(state);
    if (due !== null) {
      act(play, { type: 'arrive' }, { role: 'clock' }, due);
      continue;
    }
    for (const event of events.slice(watched.seen.length)) watchEvent(watched, event);
    updateSummary(paxos, trace, watched);
    const asked = people.filter((seat) => promptedMove(viewOf(play, seat)) !== null);
    const at = (ms: number) => roomSummaryOf(room, watched, trace, state.at + ms);
    yield { asked, summary: at(ROOM_IDLE_MS), sooner: at(MOVE_OVERDUE_MS - 1) };
    const [seat] = asked;
    if (seat === undefined) return;
    const view = viewOf(play, seat);
    const move = promptedMove(view) as PlayerCommand;
    const sabotages = move.type === 'accept' && settings.stage?.[seat]?.breaks !== undefined;
    const command = sabotages ? { ...move, value: view.header.wish ?? '' } : move;
    expect(act(play, command, { role: 'player', seat }, state.at + ROOM_IDLE_MS)).toBeNull();
  }
}

describe.each(['all-at-once', 'saboteur', 'vanished', 'lost-notebook'])('a full room that plays %s', (id) => {
  test('lists as idle exactly the students whose screens ask for a move', () => {
    const moments = [...dawdling(id)];
    expect(moments.length).toBeGreaterThan(8);
    for (const { asked, summary } of moments) {
      expect(asked).not.toEqual([]);
      expect(summary.idle.map(({ seat }) => seat).sort()).toEqual([...asked].sort());
      expect(summary).toMatchObject({ outbidding: null, held: 0 });
    }
    expect(moments.at(-1)?.summary.slips).toMatchObject(id === 'saboteur' ? [{ rule: 'O3', seat: 'P3' }] : []);
  });
});

test('an officer who is raided or has no turn isn’t idle, and a scene’s prologue doesn’t count as idle time', () => {
  const [first] = dawdling('vanished');
  expect(first?.summary).toMatchObject({ tasks: [{ seat: 'P2' }], idle: [{ seat: 'P2', todo: 'first' }] });
  expect(first?.sooner).toMatchObject({ idle: [], outcome: { kind: 'undecided' } });
});

test('ballot numbers that the scene prescribes aren’t flagged as outbidding', () => {
  const moments = [...dawdling('duel')];
  expect(moments.at(-1)?.summary.numbers).toBeGreaterThanOrEqual(4);
  expect(moments.filter(({ summary }) => summary.outbidding !== null)).toEqual([]);
});

test.each(['crossing', 'vanished'])(
  'a student who plays the scene %s alone is listed as idle while they leave its question unanswered',
  (id) => {
    expect([...dawdling(id, ['P1'])].at(-1)?.summary.idle).toMatchObject([{ seat: 'P1', todo: 'question' }]);
  },
);
