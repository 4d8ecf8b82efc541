/** The dashboard and the library tell a finished game in the words of its dawn. */
import { isMistake } from '#shared/engine/game/verdict.ts';
import { cleanup, OFFERED_PROTOCOLS, render, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { instructorReviewOf } from '#client/class/meetings/rooms/review.ts';
import RoomsBoard from '#client/class/meetings/rooms/RoomsBoard.svelte';
import { updateSummary, newSummaryFold } from '#client/class/meetings/rooms/room-summary.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { hasMistakes } from '#client/replay/library/games.ts';
import { library } from '#client/replay/library/library.ts';
import { ownLogEntry, recordEntry } from '#client/replay/library/session-summary.ts';
import SessionCard from '#client/replay/viewer/SessionCard.svelte';
import { countMistakes } from '#client/replay/viewer/summary.ts';
import Obstacle from '#client/game/seat/Obstacle.svelte';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import { protocolField, protocolIn } from '#shared/engine/game/protocol-id.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { gameTimesOf, isRoomGoalMet } from '#shared/learning/lessons/goals.ts';
import { mistakesIn } from '#shared/protocols/paxos/replay/retry.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { exampleText } from '../../../support/example-text.ts';
import { headerFor } from '../../../support/play.ts';
import { dashboardRoom, fakeClass, hostedRoom } from '../../support/board.ts';
import { PLAYING } from '../../support/agenda.ts';
import { inView } from '../../support/stand-ins.ts';
import { gameOf, sessionOf } from '../../support/replays.ts';
import { answerAll, begin, dashboard, end, open, played, settled, student } from '../../support/sessions-board.ts';

const rooms = [];
beforeEach(begin);
afterEach(() => {
  end();
  for (const { model } of rooms.splice(0)) model.close();
});

/** An example that has ended, with the story of its dawn. `change` rewrites its events. */
function finished(name, change = (events) => events) {
  const { header, events } = sessionOf(exampleText(name)).record;
  const ending = events.some(({ type }) => type === 'ended') ? [] : [{ type: 'ended', at: events.at(-1).at }];
  const all = change([...events, ...ending]).map((event, i) => ({ ...event, seq: i + 1 }));
  const text = writeRecord({ header, events: all });
  const session = sessionOf(text);
  const { cast } = protocolIn(OFFERED_PROTOCOLS, header);
  const { verdict, extent } = judgeText(PROTOCOLS, text);
  const summary = gameOf(session).summary(namedCast(cast));
  const protocol = { ...session.protocol, cast };
  return { ...session, protocol, verdict, extent, summary, mistakes: countMistakes(summary.charges) };
}

async function row({ text, verdict, extent }, players = {}, students = []) {
  open(dashboard({ played: played(1), students }));
  await answerAll(() => ({ ok: true, text, players, verdict: { session: 'g1', verdict, extent } }));
  return within(screen.getByRole('list', { name: /Games played|对局/ })).getByRole('listitem').textContent;
}

async function roomCard({ record: { header, events }, verdict, extent }, { phase = 'over', lesson = null } = {}) {
  const { game } = hostedRoom('ROOM01', { phase });
  const rest = { game: { ...game, header: { ...header, level: 'exam' } }, lesson, ...protocolField(header) };
  const shown = phase === 'over' ? events : events.filter(({ type }) => type !== 'ended');
  const room = await dashboardRoom('ROOM01', { phase, events: shown, rest });
  rooms.push(room);
  await waitFor(() => expect(room.model.watch).not.toBeNull());
  if (phase === 'over') room.line.send('verdict', { session: 'g-ROOM01', verdict, extent });
  await room.line.flush();
  const { model, view } = fakeClass([room], { agenda: PLAYING });
  render(RoomsBoard, { model, view, onroom: vi.fn() });
  await settled();
  return screen.getByRole('listitem', { name: 'Room 1' }).textContent;
}

const SOURCE = { origin: 'file', name: 'game', codes: [], savedAt: 0 };

async function libraryCard(kept, headline) {
  await library.keep(kept);
  inView();
  render(SessionCard, { card: kept.card });
  await screen.findByText(headline);
  return screen.getByRole('listitem').textContent;
}

const countIn = (text) => Number(/(\d+) mistakes?/.exec(text)?.[1] ?? 0);

describe.each([
  ['battle-earned', 0],
  ['battle-luck', 1],
  ['break-o3', 1],
  ['duel', 0],
  ['value-unconventional', 0],
  ['reject-wrong-number', 0],
  ['two-slips-one-act', 1],
  ['two-phase-commit/all-ready', 0],
  ['two-phase-commit/blocked', 0],
  ['two-phase-commit/break-t6', 1],
  ['two-phase-commit/needless-doubt', 0],
])('the finished game %s, with %i mistakes', (name, mistakes) => {
  test('has the same headline, cause and count of mistakes in the list of games as in its verdict', async () => {
    const game = finished(name);
    const text = await row(game);
    expect([game.mistakes, countIn(text)]).toEqual([mistakes, mistakes]);
    expect(text).toContain(game.summary.headline.words);
    for (const sentence of game.summary.cause) expect(text.toLowerCase()).toContain(sentence.toLowerCase());
  });

  test('has the same headline and count on its room’s card', async () => {
    const game = finished(name);
    const text = await roomCard(game);
    expect(text).toContain(game.summary.headline.words);
    expect(countIn(text)).toBe(mistakes);
  });

  test('has the same headline and count in the library', async () => {
    const game = finished(name);
    const text = await libraryCard(recordEntry(name, game.text, game, SOURCE), game.summary.headline.words);
    expect(countIn(text)).toBe(mistakes);
  });
});

test('the list of games is told in the reader’s language', async () => {
  language.choose('zh');
  const text = await row(finished('break-o3'));
  expect(text).toMatch(/一致性被破坏[^]*1 处错误/);
});

describe('a mistake is attributed to the player, or to the bot if one had taken over the seat', () => {
  const seated = (seat, bot) => ({ type: 'seated', at: 0, seat, player: 'm1', bot });
  const { by } = finished('break-o3').verdict.blame[0];
  const own = finished('break-o3', (events) => [seated(by, false), ...events]);
  const covered = finished('break-o3', (events) => [seated(by, false), seated(by, true), ...events]);

  test('in the list of games', async () => {
    const named = [{ m1: 's1' }, [student('s1', 'Ada')]];
    expect(await row(own, ...named)).toMatch(/Ada proposed 07:00.* 1 mistake\./);
    cleanup();
    expect(await row(covered, ...named)).toMatch(/bot[^.]* proposed 07:00.* 1 mistake\./i);
  });

  test('in a running game', () => {
    const seatsIn = ({ protocol, record }) => {
      const watched = newWatchedGame(protocol, record.header);
      const trace = newSummaryFold();
      for (const event of record.events) watchEvent(watched, event);
      updateSummary(protocol, trace, watched);
      return trace.slips.map(({ seat }) => seat);
    };
    expect([own, covered].map(seatsIn)).toEqual([[by], [null]]);
  });
});

describe('the library’s card for a player’s own game', () => {
  const keptBy = ({ index, verdict }) =>
    ownLogEntry(perspectiveOf(index, verdict.violations[0].by), { verdict }, [], SOURCE);

  test.each(['break-o3', 'two-phase-commit/break-t3'])('says that the mistake in %s was theirs', async (name) => {
    const game = finished(name);
    expect(await libraryCard(keptBy(game), game.summary.headline.words)).toContain('1 mistake, yours');
  });

  test('doesn’t call another’s mistake theirs', async () => {
    const game = finished('story-stubborn');
    const kept = ownLogEntry(perspectiveOf(game.index, 'A2'), { verdict: game.verdict }, [], SOURCE);
    expect(await libraryCard(kept, game.summary.headline.words)).toMatch(/1 mistake, not yours/);
  });

  test('counts as having mistakes to practise only if the player made a real mistake', () => {
    const cards = ['break-o3', 'reject-wrong-number', 'value-unconventional'].map(
      (name) => keptBy(finished(name)).card,
    );
    expect(cards.filter((card) => hasMistakes(OFFERED_PROTOCOLS, card))).toEqual([cards[0]]);
  });
});

describe('a safe move that differs from the textbook’s', () => {
  test.each(['reject-wrong-number', 'promise-lower-odd', 'value-unconventional', 'two-phase-commit/needless-doubt'])(
    'has no red mark, and is no mistake to a watcher or a class: %s',
    (name) => {
      const { index, verdict, protocol, record } = finished(name);
      expect(verdict.violations).not.toEqual([]);
      expect(index.drawing.marks.filter(({ type }) => type === 'violation')).toEqual([]);
      expect(index.seen.flatMap(({ broken }) => broken)).toEqual([]);
      const turns = protocol.teaching.discussing.turnsIn({ ...headerFor('turns'), ...record.header }, record.events);
      expect(turns.flatMap(({ rule }) => rule ?? [])).toEqual([]);
    },
  );

  test('is not offered in “Retry my mistakes”', () => {
    const { index, verdict } = finished('reject-wrong-number');
    expect(mistakesIn(perspectiveOf(index, verdict.violations[0].by))).toEqual([]);
  });

  test.each([
    ['L1', 'slow', false],
    ['G1', 'unsafe', true],
  ])(
    'is styled as a fault in the player’s warning only if it is unsafe: rule %s, which is %s',
    (rule, severity, isFault) => {
      const objection = { rule, severity, certain: true, sentence: rule, facts: { n: 1, promised: 2 } };
      const warning = { ...objection, isMistake: isMistake(objection) };
      const { getByRole } = render(Obstacle, { submission: { obstacle: {}, objection, warning } });
      expect(getByRole('alert').matches('.fault')).toBe(isFault);
    },
  );
});

describe('a debrief begins right before', () => {
  const from = ({ protocol, record, verdict }) => instructorReviewOf(protocol, record, verdict, []).from.seq;

  test('the mistake, whether or not it did harm', () => {
    for (const game of ['break-o3', 'lucky-report', 'two-phase-commit/break-t3'].map((name) => finished(name)))
      expect(from(game)).toBe(game.verdict.violations[0].seq - 1);
  });

  test('the decision, if the armies won without a mistake', () => {
    const paxos = finished('battle-earned');
    const commit = finished('two-phase-commit/all-ready');
    expect([paxos, commit].map(from)).toEqual([paxos.verdict.chosen[0].seq - 1, commit.verdict.decided.P1.seq - 1]);
  });

  test('the raid that blocked the generals', () => {
    const game = finished('two-phase-commit/blocked');
    expect(from(game)).toBe(game.record.events.find(({ type }) => type === 'crashed').seq - 1);
  });
});

describe('a room’s goal', () => {
  test.each([
    ['battle-earned', [{ kind: 'consensus' }, { kind: 'victory' }, { kind: 'clean' }], true],
    ['battle-earned', [{ kind: 'consensus' }, { kind: 'broken' }], false],
    ['battle-earned', [{ kind: 'decide' }, { kind: 'know' }], null],
    ['break-o3', [{ kind: 'break', rule: 'O3' }], true],
    ['break-o3', [{ kind: 'break', rule: 'O4' }], false],
    ['two-phase-commit/blocked', [{ kind: 'blocked' }, { kind: 'unbroken' }], true],
  ])('in %s, whether the goals %j are met is %s', (name, goals, isMet) => {
    const { protocol, verdict, record } = finished(name);
    expect(isRoomGoalMet(protocol, goals, verdict, gameTimesOf(record.events))).toBe(isMet);
  });

  const lesson = { id: 'duel', own: null, played: 'duel', saboteurs: [] };

  test.each([
    ['duel', 'playing', undefined],
    ['duel', 'over', 'goal reached'],
    ['battle-earned', 'playing', 'goal missed'],
  ])(
    'of having no time chosen is shown as reached or missed only once that is certain: %s, %s',
    async (name, phase, words) => {
      expect(/goal (reached|missed)/.exec(await roomCard(finished(name), { phase, lesson }))?.[0]).toBe(words);
    },
  );
});
