/** Replays and verdicts of scenes: rain and raids are shown as what they are, and are nobody's moves. */
import { cleanup, render, screen, castOf, paxos } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { diagramPartOf } from '#client/ui/diagram/diagram-part.ts';
import { markTitle } from '#client/ui/diagram/picture-words.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import VerdictPanel from '#client/replay/viewer/VerdictPanel.svelte';
import { namedCast } from '#client/ui/words/named-cast.ts';
import replay from '#client/protocols/paxos/replay/replay.ts';
import { trackOfRecord, trackOfSeat, type ReplayTrack } from '#client/replay/viewer/track.ts';
import OwnVerdict from '#client/game/room/OwnVerdict.svelte';
import type { RecordEvent } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { paxos as protocol } from '#shared/protocols/paxos/index.ts';
import { forkedEvents } from '#shared/engine/replay/fork.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { repairedGame } from '#shared/protocols/paxos/replay/repaired-game.ts';
import { mistakesIn } from '#shared/protocols/paxos/replay/retry.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { replayableEvents } from '#shared/engine/replay/tolerant-reader.ts';
import { playableEvent } from '#shared/protocols/paxos/room/forks.ts';
import { playLesson } from '../../../support/lesson-play.ts';
import { viewOf } from '../../../support/play.ts';
import { gameOf, openDesk } from '../../support/replays.ts';
import { builtIn } from '../../support/lessons.ts';

beforeEach(() => language.choose('en'));
afterEach(cleanup);

function played(id: string, person: Seat) {
  const { play, verdict } = playLesson(builtIn(id), 1, { person });
  const record = { header: play.header, events: play.events };
  const log = { header: viewOf(play, person).header, seat: person, events: play.logs.get(person) ?? [] };
  return { record, verdict, log, index: sessionIndexOf(record) };
}

const cast = namedCast(castOf({}));
const stopWords = (stop) => stop.words(cast).replaceAll('\u00a0', ' ');
const rowsOf = ({ seqs, words }: ReplayTrack): readonly string[] => seqs.map((seq) => words(seq, cast));
const summaryFor = (verdict, index, seat) => replay.summary(replay.account(verdict, index), { seat, cast });

test('a scene that stops when a time is chosen ends on the choice, without a battle', () => {
  const { verdict, index } = played('red-army', 'A1');
  expect(replay.stops(index, replay.account(verdict, index)).at(-1)?.icon).toBe('diamond');
  const { headline, cause, charge, battle } = summaryFor(verdict, index, null);
  expect(headline).toEqual({ words: expect.stringMatching(/^Consensus reached: \d\d:00$/), won: true });
  expect(cause.join()).toContain('it was chosen');
  expect(cause.join()).not.toMatch(/dawn|attack/);
  expect([charge, battle]).toEqual([null, null]);
});

test('a lesson’s guided replay has a stop where a minority accepts a time that later loses', () => {
  const { verdict, index } = played('overtaken', 'P2');
  const stops = replay.stops(index, replay.account(verdict, index));
  expect(replay.account(verdict, index).points.map(({ type }) => type)).toEqual([
    'minority',
    'stall',
    'raid',
    'proposed',
    'chosen',
    'proved',
  ]);
  expect(stops.map(stopWords)).toContain('Only general 1 accepted #1 06:00.');
});

test('an officer who learns the time in a later round is told which round that was', () => {
  const { verdict, index } = played('crossing', 'P1');
  expect(summaryFor(verdict, index, 'P1').insight).toMatch(/^You knew once it was chosen again under number 3/);
});

test('a scene’s replay opens at the event that the verdict names, although prompts are left out', () => {
  const { record, index, verdict } = played('overtaken', 'P2');
  expect(index.seqs.length).toBeLessThan(record.events.length);
  openDesk({ kind: 'record', text: '', protocol: paxos, record, index }, { at: verdict.chosen[0].seq });
  expect(screen.getByRole('button', { current: 'step' }).textContent).toContain('chosen');
});

describe('rain that erases a notebook', () => {
  const { record, verdict, log, index } = played('lost-notebook', 'A2');
  const RAIN = 'Rain erases general 2’s notebook';

  test('has its own diagram mark and turning points, instead of being shown as a violation', () => {
    expect(
      index.drawing.marks
        .filter(({ type }) => type === 'mishap' || type === 'violation')
        .map((mark) => markTitle(diagramPartOf(paxos), mark)),
    ).toEqual([RAIN]);
    const stops = replay.stops(index, replay.account(verdict, index));
    expect(stops.map(stopWords).filter((words) => /rain|rule/i.test(words))).toEqual([
      'Rain erased general 2’s notebook.',
      'After the rain, general 2 replied from the erased notebook.',
    ]);
  });

  test('appears in the verdict as a lost notebook (rule G10), but is blamed on no player', () => {
    const sheet = render(VerdictPanel, { game: gameOf({ kind: 'record', protocol: paxos, record: index, index }) })
      .container.textContent;
    expect(sheet).toContain('G10');
    expect(sheet).toContain('Nobody’s fault');
    expect(screen.getByRole('heading', { name: 'No mistakes' })).toBeTruthy();
    const summary = summaryFor(verdict, index, 'A2');
    expect(render(OwnVerdict, { summary, seat: 'A2' }).container.textContent).toBe('');
    expect(summaryFor(verdict, index, 'A2').cause[0]).toMatch(/^Not your fault/);
  });

  test('is not offered as a mistake to retry, whether the general then reports from notebook or memory', () => {
    expect(mistakesIn(log)).toEqual([]);
    expect(mistakesIn(perspectiveOf(index, 'A2'))).toEqual([]);
    const reporting = (value: string) =>
      log.events
        .slice(0, log.events.findLastIndex((one) => one.type === 'answered' && one.reply?.kind === 'promise') + 1)
        .map((event) =>
          event.type === 'answered' && event.reply?.kind === 'promise' && event.reply.n > 1
            ? { ...event, reply: { ...event.reply, accepted: { n: 1, value } } }
            : event,
        );
    expect(mistakesIn({ ...log, events: reporting('06:00') })).toEqual([]);
    expect(mistakesIn({ ...log, events: reporting('11:11') })).toMatchObject([{ remarks: [{ rule: 'G6' }] }]);
  });

  test('is left out of the corrected game', () => {
    const { drawing, chosen } = paxos.replay.index(repairedGame(record, new Set(verdict.blame.map(({ seq }) => seq))));
    expect(drawing.marks.filter(({ type }) => type === 'mishap')).toEqual([]);
    expect(chosen.values.at(-1)).toEqual(['06:00']);
  });

  test('is a step of the player’s stored log, unlike prompts and questions', () => {
    expect(log.events.map(({ type }) => type)).toEqual(expect.arrayContaining(['narrated', 'cued', 'chose']));
    const rows = rowsOf(trackOfSeat(paxos, { ...log, seqs: log.events.map((_, i) => i + 1) }));
    expect(rows).toContain(RAIN);
    expect(rows).not.toContain('');
  });
});

describe('a raid', () => {
  const { record, verdict, index } = played('vanished', 'P2');
  const RAID = 'The red army raids officer 1';

  test('appears in the diagram, the event list and the turning points, and in no seat’s view but the raided one', () => {
    expect(index.drawing.marks.map((mark) => markTitle(diagramPartOf(paxos), mark))).toContain(RAID);
    expect(rowsOf(trackOfRecord(paxos, index))).toContain(RAID);
    expect(replay.stops(index, replay.account(verdict, index)).map(stopWords).join()).toContain(
      'The red army raided officer 1',
    );
    expect(rowsOf(trackOfSeat(paxos, perspectiveOf(index, 'P1')))).toContain(RAID);
    expect(rowsOf(trackOfSeat(paxos, perspectiveOf(index, 'P2')))).not.toContain(RAID);
  });

  test('is skipped if an imported record gives it a seat that isn’t in the game', () => {
    const events = [{ seat: 'P9' }, { seat: 7 }, {}, { seat: 'A1' }].map((fields, i) => ({
      seq: i + 1,
      at: 0,
      type: 'crashed',
      ...fields,
    }));
    expect(replayableEvents(protocol, events as readonly RecordEvent[], { armies: 3 }).map(({ seq }) => seq)).toEqual([
      4,
    ]);
  });

  test('doesn’t prevent continuing the replay as a live game, in which the raided seat plays again', () => {
    expect(index.events.map(playableEvent)).not.toContain(null);
    expect(forkedEvents(index.events, record.header.valley, []).map(({ type }) => type)).not.toContain('crashed');
  });

  test('adds no filler rows or false bot takeovers to the list, and nor does the prologue', () => {
    expect(rowsOf(trackOfRecord(paxos, index)).filter((row) => /^$|Something happens|takes over/.test(row))).toEqual(
      [],
    );
  });
});
