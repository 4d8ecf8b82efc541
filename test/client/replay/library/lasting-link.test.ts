import '../../support/render.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import { deflateSync } from 'fflate';
import { Marked } from 'marked';
import { inflateRawSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { playBattle } from '../../../../tools/bench/support/battle-table.ts';
import { openLinkedGame, openLinkedSelection } from '#client/pages/board/open-link.ts';
import { isPlayableProtocol } from '#client/protocol.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import { packFragment, unpackFragment } from '#client/replay/library/packing.ts';
import { anonymise } from '#client/replay/library/share/anonymise.ts';
import { lastingLinkTo, escapeLinkMarkup } from '#client/replay/library/share/lasting-link.ts';
import { replayTargetIn } from '#client/replay/viewer/address.ts';
import { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
import { openRecord } from '#client/replay/viewer/open-session.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { recordOfLine } from '#shared/engine/replay/side-line.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { repairAddress } from '#shared/wire/altered-links.ts';
import { LADDER } from '../../../support/built-in-lessons.ts';
import { playedNight } from '../../../support/played-night.ts';
import { prngOf } from '../../../support/prng.ts';
import { playLesson } from '../../../support/lesson-play.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { sloppyGame } from '../../../support/sloppy-game.ts';
import { fieldsOf } from '../../../support/union-members.ts';
import { exampleSession } from '../../support/replays.ts';

const PROTOCOLS = OFFERED_PROTOCOLS.filter(isPlayableProtocol);
const addressOf = (link) => new URL(`http://localhost/board${link}`);
const unpacked = (link) => JSON.stringify(link.split('#')[1].split('~').map(unpackFragment));
const lettersIn = ({ events }) => events.flatMap((event) => event.letter?.id ?? event.reply?.id ?? []);

async function open({ header, events }) {
  const opened = await openRecord(PROTOCOLS, writeRecord({ header: { format: RECORD_FORMAT, ...header }, events }));
  expect(opened.flaw).toBeUndefined();
  return opened.session;
}

/** The verdict, with each letter's place in the game instead of its id. */
function verdictOf({ protocol, record }) {
  const places = new Map(lettersIn(record).map((id, i) => [id, i]));
  const plain = (key, value) =>
    ['record', 'road'].includes(key) ? undefined : key === 'rule' ? value : (places.get(value) ?? value);
  return JSON.parse(JSON.stringify(protocol.judge(record), plain));
}

function tellingOf(session) {
  const game = new ReplayedGame(session);
  const cast = namedCast(session.protocol.words.cast);
  const views = ['all', 'A2', 'P1'].map((as) => ({
    secrets: [game.track(as).log?.header.ready, game.track(as).log?.header.wish],
    stops: game.stops(as).map((stop) => [stop.seq, stop.words(cast), stop.reason?.(cast)]),
    moves: game.lines(as).map((line) => game.words(line, as, cast)),
  }));
  return { views, cause: game.summary(cast).cause };
}

/** Shares the game as played, and then its second part as a side line. */
async function expectRestored(given, seed) {
  const { protocol, record, index } = await open(given);
  const chance = prngOf(seed);
  const from = chance.between(0, record.events.length - 1);
  const place = { seq: chance.pick(index.seqs), as: chance.pick(['all', 'A2']) };
  for (const line of [null, { from, events: record.events.slice(from) }]) {
    const link = lastingLinkTo(protocol, { played: record, line, ...place });
    const shown = await open(line ? recordOfLine(record, line) : record);
    const { session } = await openLinkedSelection(PROTOCOLS, addressOf(link));
    expect(replayTargetIn(addressOf(link).search, session)).toEqual(place);
    expect(verdictOf(session)).toEqual(verdictOf(shown));
    expect(tellingOf(session)).toEqual(tellingOf(shown));
    const ids = [record.header.seed, ...lettersIn(record), ...record.events.map(({ player }) => player)];
    const published = unpacked(link);
    expect(ids.filter((id) => id?.length > 4 && published.includes(`"${id}"`))).toEqual([]);
  }
}

describe('a permanent link restores the reader’s what-if moves, the position, the verdict and the narration', () => {
  test.each(seedsFrom(1, 60))('of random games with mistakes, seed %i', async (seed) => {
    for (const protocol of ['paxos', 'two-phase-commit']) await expectRestored(sloppyGame(protocol, seed), seed);
  });

  test.each(seedsFrom(1, 30))('of a battle, seed %i', async (seed) => {
    const company = { seats: ['P1', 'A2'], mistaken: { A2: 'accepts-all' }, settings: { armies: 3 + (seed % 3) } };
    await expectRestored(await playBattle({ seed: `link ${seed}`, ...company }), seed);
  });

  test('of a lesson, and of a puzzle', async () => {
    const { play } = playLesson(
      LADDER.find(({ id }) => id === 'one-after-another'),
      1,
    );
    await expectRestored(play, 1);
    const { record } = exampleSession('lost-notebook');
    await expectRestored({ ...record, header: { ...record.header, id: 'puzzle-memory-only' } }, 1);
  });

  test.each(['first', 'storm', 'turncoat'])('of the campaign night “%s” and its forts', async (id) => {
    const { session } = await openRecord(PROTOCOLS, playedNight(id).text);
    const { protocol, record } = session;
    const { played } = anonymise(protocol, { played: record, lines: [] });
    expect(verdictOf(await open(played))).toEqual(verdictOf(session));
    const fieldsIn = ({ events }) =>
      JSON.stringify(events)
        .match(/"\w+":/g)
        .sort();
    expect(fieldsIn(played)).toEqual(fieldsIn(record));
    for (const fort of protocol.instances(record).slice(1, 4)) await expectRestored(fort, 1);
  });
});

const { protocol, record: played } = exampleSession('story-crossing');

test('a link leaks no free text from any field of an imported record', async () => {
  const name = 'Clementine';
  const extra = { [name]: 1, student: 20_260_042, say: name, state: name, fort: name, envelope: name };
  const marked = JSON.parse(JSON.stringify(played).replaceAll(/"(L\d+|0\d:00)"/g, `"${name}$1"`), (_, value) =>
    value?.constructor === Object ? { ...extra, ...value } : value,
  );
  for (const field of ['id', 'seed', 'title', 'lesson', 'story', 'road', 'level', 'program'])
    marked.header[field] = name;
  for (const field of ['parent', 'scene', 'valley', 'wishes', 'ambush']) marked.header[field] = { ...extra, P1: name };
  const events = [
    { seq: 1, at: 0, type: name },
    { seq: 2, at: 0, type: 'stepped', say: { all: name } },
    { seq: 3, at: 0, type: 'seated', seat: 'A1', player: name, bot: false },
  ];
  const link = lastingLinkTo(protocol, { played: marked, line: { ...extra, from: 0, events } });
  expect(unpacked(link)).not.toMatch(/Clementine|20260042/);
  expect(verdictOf((await openLinkedGame(PROTOCOLS, addressOf(link))).session).outcome).toBe(
    protocol.judge(played).outcome,
  );
});

test('what-if moves in a link keep which events were made by hand, and which moves they correct', () => {
  const events = ['departed', 'diverted', 'delivered'].map((type, i) => ({
    seq: i + 2,
    at: 1000,
    type,
    letter: 'L1',
    byHand: true,
  }));
  const line = { from: 1, events, corrects: [2] };
  expect(unpackFragment(lastingLinkTo(protocol, { played, line }).split('~')[1]).value).toEqual([line]);
  const lines = [{ from: 0, events: [] }, line];
  const [start, packed] = lastingLinkTo(protocol, { played, lines, line }).split('~');
  expect([start.split('#')[0], unpackFragment(packed).value]).toEqual(['?line=2', lines]);
});

test('a link that was made earlier in format 1 still opens', async () => {
  const { session } = await openLinkedGame(
    PROTOCOLS,
    addressOf(
      '#1dJFx8iWOuw7CMAxF_8VzCq0QQurGzoBYEUNoXYjaPOoYqVDl37HV7ejaPr73FSx5hxnagwHbdZj49pkQWmBc-BnjCEYwsCQZkyXLKMkQyVvN-E2I1ebYEXaR-n0jC66X4eTCWA1zPy-nxr6O4QfFyEO5a-q6Fu836aesegMTMiNBu27HF9UMFL3wVZmj0FlpdEE3EmkhrRPEWMrjDw',
    ),
  );
  expect(session.record.events).toEqual(played.events.slice(0, 1));
});

describe('a link that is pasted into mail, chat or Markdown', () => {
  const games = Array.from({ length: 300 }, (_, at) => ({
    ...played,
    events: played.events.map((event) => ({ ...event, at: event.at + at })),
  }));
  const line = { from: 1, events: played.events.slice(1, 3) };
  const links = games.map((game, i) => lastingLinkTo(protocol, { played: game, line: i % 2 ? line : null, seq: 2 }));

  test('survives Markdown rendering intact, with or without automatic linking', () => {
    for (const link of links) {
      const address = `https://example.org/board${escapeLinkMarkup(link)}`;
      const html = address.replace('&', '&amp;');
      expect(new Marked().parseInline(`See ${address}.`)).toContain(`>${html}</a>.`);
      expect(new Marked({ gfm: false }).parseInline(address)).toBe(html);
      expect(address).not.toMatch(/--|[_-]$/);
      expect(repairAddress(`/board${escapeLinkMarkup(link)}`)).toBe(`/board${link}`);
    }
  });

  test('is still valid format 1 after being padded to end in a letter or a digit', () => {
    const texts = links.flatMap((link) => link.split('#')[1].split('~'));
    const jsons = texts.map((text) => String(inflateRawSync(Buffer.from(text.slice(1), 'base64url').subarray(4))));
    expect(jsons.filter((json) => json.endsWith(' ')).length).toBeGreaterThan(0);
    expect(jsons.map((json) => JSON.parse(json))).toEqual(texts.map((text) => unpackFragment(text).value));
  });

  test('of release 0.7.0 is repaired if it has lost its final underscores', () => {
    const cut = games.flatMap(({ events }) => {
      const deflated = deflateSync(Buffer.from(JSON.stringify(events)), { level: 9 });
      const packed = `1${Buffer.concat([sha256(deflated).subarray(0, 4), deflated]).toString('base64url')}`;
      return packed.endsWith('_') ? [[packed.replace(/[_-]+$/, ''), events]] : [];
    });
    expect(cut.length).toBeGreaterThan(0);
    for (const [text, value] of cut) expect(unpackFragment(text)).toEqual({ ok: true, value });
  });

  const link = links.find((one) => one.includes('--') && one.includes('~'));
  const inFragment = (alter) => link.replace(/#(.*)/, (_, fragment) => `#${alter(fragment)}`);
  const ENDS = [
    '.',
    ').',
    '_',
    '__',
    '-',
    '~',
    '~~',
    '*',
    '.Next',
    '—and so on',
    '。请看',
    ' and some words that say what there is to see in it',
  ];
  const ADDED = ['&theme=dark', '&amp;theme=dark', '?utm_source=chat', '#top', ':~:text=move'];

  test.each([...ENDS, ...ADDED])('still opens with %s appended to its game data', async (end) => {
    expect((await openLinkedGame(PROTOCOLS, addressOf(links[0] + end))).ok).toBe(true);
  });

  test.each([
    ...[...ENDS, ...ADDED].map((end) => [`${end} after it`, link + end]),
    ['%7E', link.replace('~', '%7E')],
    [
      'all signs encoded twice',
      inFragment((text) => text.replaceAll(/[~_-]/g, (sign) => `%25${sign.charCodeAt(0).toString(16)}`)),
    ],
    ['escaped signs', inFragment((text) => text.replaceAll(/[~_]/g, String.raw`\$&`))],
    ['dashes', link.replaceAll('--', '–')],
    ['wrapped and quoted lines', inFragment((text) => text.replaceAll(/^.{9}|.{70}/g, '$&%0D%0A> '))],
  ])('still opens with its what-if moves when it arrives with %s', async (_, altered) => {
    const { pathname, search, hash } = addressOf(altered);
    // A page that is open already sees a new fragment before any repair.
    for (const address of [addressOf(altered), new URL(repairAddress(pathname + search + hash), 'http://localhost')])
      expect((await openLinkedSelection(PROTOCOLS, address)).game?.side.line.from).toBe(1);
  });
});

test('boards that are shared with different moves get different ids, so that readers’ saved moves don’t mix', () => {
  const empty = { header: played.header, events: [] };
  const idOf = (count) =>
    anonymise(protocol, { played: empty, lines: [{ from: 0, events: played.events.slice(0, count) }] }).played.header
      .id;
  expect(idOf(1)).not.toBe(idOf(2));
});

describe('a link is refused', () => {
  const reasonOf = async (link) => (await openLinkedSelection(PROTOCOLS, addressOf(link))).reason;

  test('if it is cut short or altered', async () => {
    const link = lastingLinkTo(protocol, { played, line: { from: 1, events: played.events.slice(1, 3) } });
    for (let at = link.indexOf('#') + 1; at < link.length; at += 7) {
      expect(await reasonOf(link.slice(0, at))).toBe('damaged');
      expect(await reasonOf(link.slice(0, at) + link.slice(at + 1))).toBe('damaged');
    }
  });

  test.each([[null], [[]], [[1]], [[{ from: 0, events: [null] }]], [[played.header, { at: 0, type: 'sent' }]]])(
    'if it holds %j',
    async (value) => {
      expect(await reasonOf(`#${packFragment(value)}`)).toBe('damaged');
      expect(await reasonOf(`?line=1#~${packFragment(value)}`)).toBe('damaged');
    },
  );

  test.each(['?at=46', '?at=0', '?line=1'])('if only %s is left of it', async (query) => {
    expect(await reasonOf(query)).toBe('damaged');
  });

  test('if it has more than 100 what-if branches', async () => {
    expect(await reasonOf(`#~${packFragment(Array(101).fill({ from: 0, events: [] }))}`)).toBe('too-large');
  });

  test('if its what-if branches would take too long to judge', async () => {
    const lines = Array.from({ length: 20 }, () => ({ from: 1000, events: [] }));
    expect(await reasonOf(`#~${packFragment(lines)}`)).toBe('too-large');
  });

  test('if it is too large once unpacked', async () => {
    const deflated = deflateSync(new Uint8Array(4_000_000));
    const packed = Buffer.concat([sha256(deflated).subarray(0, 4), deflated]).toString('base64url');
    expect(await reasonOf(`#1${packed}`)).toBe('too-large');
  });
});

test('a permanent link keeps every setting that the rules of Paxos depend on', () => {
  const rules = { armies: 5, acceptRule: 'seed', tent: 'shared', letters: 'announcements' };
  const declared = fieldsOf('shared/protocols/paxos/settings.ts', 'RuleSettings');
  expect(Object.keys(rules).sort(), 'Give the new setting a value in this test.').toEqual(declared);
  const played = { header: { format: RECORD_FORMAT, id: 'game', ...rules }, events: [] };
  expect(anonymise(paxos, { played, lines: [] }).played.header).toMatchObject(rules);
});
