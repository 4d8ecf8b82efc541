import { expect, test } from 'vitest';
import { diagramPartOf } from '#client/ui/diagram/diagram-part.ts';
import { letterTitle, markTitle } from '#client/ui/diagram/picture-words.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import { fortNames, fortSession, fortEventOf, withFortName } from '#client/replay/viewer/forts.ts';
import { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
import { openRecord, openSession } from '#client/replay/viewer/open-session.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { firstEditionNight } from '../../../support/first-edition.ts';
import { playedNight } from '../../../support/played-night.ts';

const NAMES = { P1: 'Ann', P2: 'Bob', P3: 'Cem', A1: 'Dee', A2: 'Eve', A3: 'Fay' };
const PERSON = new RegExp(`\\b(${Object.values(NAMES).join('|')}|bot)\\b`);
const cast = namedCast(OFFERED_PROTOCOLS[0].cast, new Map(Object.entries(NAMES)));
await Promise.all(OFFERED_PROTOCOLS.map(({ full }) => full.load()));

async function fortsOf({ text }) {
  const { session } = await openRecord(OFFERED_PROTOCOLS, text);
  const forts = await Promise.all(fortNames(session).map((_, i) => fortSession(OFFERED_PROTOCOLS, session, i + 1)));
  return forts.map((fort) => new ReplayedGame(fort, fort.protocol.judge(fort.record)));
}

test.each(['first', 'road', 'storm', 'raids', 'turncoat'])(
  '%s: moves and orders that were scripted before the night began are attributed to no player',
  async (id) => {
    for (const game of await fortsOf(playedNight(id))) {
      const { events } = game.session.index;
      const seated = events.find(({ type }) => type === 'seated').seq;
      if (seated === 1) continue;
      const summary = game.summary(cast);
      const { marks, posted } = game.session.index.drawing;
      const diagram = diagramPartOf(game.session.protocol, cast.names);
      const early = [
        ...['all', 'P1', 'A2'].flatMap((as) =>
          game
            .track(as)
            .seqs.filter((seq) => seq < seated)
            .map((seq) => game.track(as).words(seq, cast)),
        ),
        ...game.stops('all').flatMap(({ seq, words }) => (seq < seated ? [words(cast)] : [])),
        ...game.lines('all').flatMap((line) => (line.first < seated ? [game.words(line, 'all', cast)] : [])),
        ...marks.flatMap((mark) => (mark.seq < seated ? [markTitle(diagram, mark)] : [])),
        ...[...posted.values()].flatMap((one) => (one.seq < seated ? [letterTitle(diagram, one)] : [])),
        ...summary.beats.flatMap(({ seq, words }) => (seq < seated ? [words] : [])),
        ...events.flatMap(({ seq, standing }) => (standing ? [game.track('all').words(seq, cast)] : [])),
      ];
      expect(early.filter((words) => PERSON.test(words))).toEqual([]);
      for (const { seq } of events.filter(({ type, letter }) => type === 'delivered' && letter.includes('vanguard')))
        expect(game.track('all').words(seq, cast)).toContain('from the vanguard’s');
      expect(game.account.deeds.filter(({ seq }) => seq < seated)).toEqual([]);
      expect(game.account.armies.filter(({ by }) => by?.startsWith('A'))).toEqual([]);
      expect(game.session.index.drawing.prelude).toBe(seated - 1);
      const standing = game.part.standings(game.session.index);
      for (const seat of ['P1', 'P2', 'P3']) expect(standing(seat, seated).title).toMatch(/^(The vanguard|no number)$/);
    }
  },
);

test('a fort that no player wrote about says so, despite scripted earlier moves and raids', async () => {
  const forts = await fortsOf(playedNight('raids', { idle: ['P1', 'P2', 'P3'] }));
  expect(new Set(forts.map(({ account }) => account.outcome))).toEqual(new Set(['undecided', 'consensus']));
  for (const game of forts)
    expect(game.summary(cast).cause.slice(game.account.outcome === 'consensus' ? 1 : 0)).toEqual([
      'Nobody wrote about this fort tonight.',
    ]);
});

test('in a stored night of the first edition, every ambush is attributed to the traitor, and no other lost letter is', async () => {
  const night = firstEditionNight('ambushes');
  const forts = await fortsOf(night);
  // A letter whose copy was ambushed too counts once.
  const ambushed = new Set(night.text.match(/"letter":"[^"]+"(?=,"copy":\d+,"byRed")/g));
  expect(forts.flatMap(({ account }) => account.catches)).toHaveLength(ambushed.size);
  const told = forts.flatMap((game) => game.summary(cast).beats.map(({ words }) => words)).join(' ');
  expect(told).toContain('the turncoat captured');
  expect(told).not.toContain('red army');
});

test('a reply to a scripted officer who has left is not reported as a letter that a player lost', async () => {
  const forts = await fortsOf(playedNight('road'));
  const captions = forts.flatMap((game) => game.track('all').seqs.map((seq) => game.track('all').words(seq, cast)));
  expect(captions.join()).toContain('the vanguard has left');
  const lost = forts.flatMap(({ account }) =>
    account.points.flatMap(({ type, letters }) => (type === 'stall' ? letters : [])),
  );
  expect(lost.filter(({ re }) => re?.includes('vanguard'))).toEqual([]);
});

test('a player’s own log of a fort has the same letters as “View as” shows for that seat', async () => {
  const night = playedNight('storm');
  const [, , crow] = await fortsOf(night);
  for (const seat of ['P3', 'A1']) {
    const log = { header: night.views[seat].header, seat, events: night.logs[seat] };
    const own = await fortSession(
      OFFERED_PROTOCOLS,
      (await openSession(OFFERED_PROTOCOLS, { kind: 'own', log })).session,
      3,
    );
    const letters = ({ events }) => events.filter(({ type }) => ['sent', 'delivered', 'answered'].includes(type));
    expect(letters(own.log)).toEqual(letters(crow.track(seat).log));
    expect(withFortName('Storm', own)).toBe('Crow · Storm');
  }
});

test('a player’s own list of moves attributes scripted earlier moves to “the vanguard”, not to a player', async () => {
  const night = playedNight('first', { idle: ['P1', 'P2', 'P3'] });
  const lines = [];
  for (const seat of night.seats) {
    const log = { header: night.views[seat].header, seat, events: night.logs[seat] };
    const game = new ReplayedGame(
      await fortSession(OFFERED_PROTOCOLS, (await openSession(OFFERED_PROTOCOLS, { kind: 'own', log })).session, 1),
    );
    lines.push(...game.lines(seat).map((line) => game.words(line, seat, cast)));
  }
  expect(lines.join()).toMatch(/The vanguard’s officer \d asks/);
  expect(lines.join()).not.toMatch(PERSON);
});

test('the list of moves marks a prepare that was part of one letter about many forts', async () => {
  const [ash] = await fortsOf(playedNight('raids'));
  const lines = ash.lines('all').map((line) => ash.words(line, 'all', cast));
  expect(lines.find((words) => words.startsWith('Ann asks'))).toContain('a page of a long letter');
  expect(lines.filter((words) => /(proposes|accepts).*long letter/.test(words))).toEqual([]);
});

test('an event’s number in a whole night maps to the same event in its fort’s replay', async () => {
  const { session } = await openRecord(OFFERED_PROTOCOLS, playedNight('road').text);
  const claim = session.record.events.findLast(({ type }) => type === 'claimed');
  const { fort, seq } = fortEventOf(session, claim.seq);
  expect((await fortSession(OFFERED_PROTOCOLS, session, fort)).record.events[seq - 1]).toEqual({ ...claim, seq });
  expect(fortEventOf(session, session.record.events.length)).toBeNull();
  expect(await fortSession(OFFERED_PROTOCOLS, session, 13)).toBeNull();
});
