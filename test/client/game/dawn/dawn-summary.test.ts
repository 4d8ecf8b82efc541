/** What dawn says about a game: its cause, its turning points and its credits. */
import { beforeEach, describe, expect, test } from 'vitest';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { replayPartOf } from '#client/replay/viewer/replay-part.ts';
import { summaryForRedArmy } from '#client/replay/viewer/summary.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS as BUILT_IN } from '#shared/protocols/registry.ts';
import { AnyGame, headerOf, player, RED } from '../../../support/any-game.ts';
import { exampleText } from '../../../support/example-text.ts';
import { parseScene } from '../../../support/scene/parse.ts';
import { playScene } from '../../../support/scene/play.ts';
import { castOf, OFFERED_PROTOCOLS } from '../../support/render.ts';

beforeEach(() => language.choose('en'));

const NAMES = new Map(Object.entries({ P1: 'Ann', P2: 'Pia', A1: 'Al', A2: 'Bo', A3: 'Cy' }));

function tell(record, { names = NAMES, seat = null, red = null, isOpen = true, people = undefined } = {}) {
  const { header } = record;
  const part = replayPartOf(protocolIn(OFFERED_PROTOCOLS, header).full.value);
  const protocol = protocolIn(BUILT_IN, header);
  const verdict = protocol.judge(record);
  const reader = {
    cast: namedCast(castOf(header), names),
    seat,
    red,
    people,
    plain: header.letters === 'announcements',
  };
  const summary = part.summary(part.account(verdict, isOpen ? part.index(record) : null), reader);
  const plain = JSON.parse(JSON.stringify(summary).replaceAll('\u00a0', ' '));
  const credits = Object.fromEntries(plain.credits.map((credit) => [credit.seat, credit.words]));
  const stars = (part) => Object.fromEntries(Object.entries(plain.stars).map(([star, told]) => [star, told[part]]));
  const points = plain.beats.map(({ words }) => words);
  return { ...plain, credited: plain.credits, credits, points, stars: stars('earned'), misses: stars('miss') };
}

const example = (name) => readRecord(BUILT_IN, exampleText(name)).record;

/** The moves are in the notation of test/conformance/scenarios. `more` are further events, such as a raid. */
function scene(moves, { header = {}, more = [] } = {}) {
  const text = `title t\nchecks O1\n${moves}\nverdict undecided stuck\nbattle stalemate`;
  const { record } = playScene(parseScene(text, 'story.scene'));
  const { seq, at } = record.events.at(-1);
  const further = more.map((event, i) => ({ ...event, seq: seq + i + 1, at }));
  return { header: { ...record.header, ...header }, events: [...record.events, ...further] };
}

const REACHED = { words: 'Consensus reached: 06:00', won: true };
const AT_DAWN = { more: [{ type: 'dawn', ends: 0 }] };
const PROMISED = 'P1 prepare 1 -> A1 A2\ndeliver prepare 1\nA1 A2 promise\ndeliver promise 1\n';
const CHOSEN = `${PROMISED}P1 accept 1 06:00 -> A1 A2\ndeliver accept 1\nA1 A2 accept\n`;
const PROVED = `${CHOSEN}deliver accepted 1\n`;
const WON = `${PROVED}P1 announce 06:00 -> A2 A3\ndeliver announce\nP1 orders attack 06:00\nA2 orders attack 06:00\n`;
/** Al promises without writing it down. */
const CARELESS = (moves) =>
  moves.replace('A1 A2 promise', 'A1 answers P1 prepare 1 with [0 | nothing] promise nothing\nA2 promises');
const ATTACK = (time) => ['A1', 'A2', 'A3'].map((seat) => `${seat} orders attack ${time}`).join('\n');
/** Al and Bo both hide their votes from Pia, so a second time is chosen. */
const LIED = `${CHOSEN}P2 prepare 2 -> A1 A2
  deliver prepare 2
  A1 answers P2 prepare 2 with [2 | 1 06:00] promise nothing
  A2 answers P2 prepare 2 with [2 | 1 06:00] promise nothing
  deliver promise 2
  P2 accept 2 07:00 -> A2 A3
  deliver accept 2
  A2 A3 accept
`;

describe('a game that ends once the chosen time is proven', () => {
  test.each([
    ['story-sequential', '06:00'],
    ['story-crossing', '07:00'],
  ])('is shown as a success that blames nobody, with or without its record: %s', (name, time) => {
    for (const isOpen of [true, false]) {
      const { headline, cause, points } = tell(example(name), { isOpen });
      expect(headline).toEqual({ words: `Consensus reached: ${time}`, won: true });
      expect([...cause, ...points].join(' ')).not.toMatch(/never|too few|but/i);
    }
    expect(tell(example(name))).toMatchObject({ won: true, battle: null, stars: { agreed: false, clean: true } });
  });

  test('still counts as a win for the red army in a campaign', () => {
    const summary = tell(scene(PROVED, { header: { campaign: { catches: 3 } } }));
    expect([summary.headline, summaryForRedArmy(summary).headline.won]).toEqual([{ ...REACHED, tone: 'flawed' }, true]);
  });
});

describe('agreement broken by several false reports', () => {
  test('names every liar, excuses nobody, and includes the last lie in the turning points', () => {
    const { cause, misses, points } = tell(scene(LIED));
    expect(cause).toEqual([
      'Al had accepted #1 06:00, but reported “nothing” to #2.',
      'Bo had accepted #1 06:00, but reported “nothing” to #2.',
      expect.stringMatching(/^A promise must truly report/),
    ]);
    expect(misses.clean).toBe('2 mistakes.');
    expect(points.slice(2, 4)).toEqual(
      ['Al', 'Bo'].map((who) => `${who} had accepted #1 06:00, but reported “nothing” to #2.`),
    );
  });

  test('says that attacking together was luck, and doesn’t credit the red army’s captures for the broken agreement', () => {
    const summary = tell(scene(LIED + ATTACK('07:00')));
    const luck = 'armies 1, 2 and 3 happened to attack together at 07:00, but two different times were chosen.';
    expect([summary.charge, summary.cause.at(-1)]).toEqual([luck, luck]);
    expect(summary.misses.together).toBe('Attacking together was luck, not agreement.');
    expect(summary.misses.clean).toMatch(/^5 mistakes.* Al ordered the attack at 07:00 on a guess/);
    const { headline, cause } = summaryForRedArmy({ ...summary, catches: ['“prepare #1”'] });
    expect(headline).toEqual({ words: 'You win: their agreement broke', won: true });
    expect(cause).toEqual([
      `${summary.headline.words}.`,
      ...summary.cause,
      'You won because it broke, not because of your captures.',
    ]);
  });
});

describe('a victory’s first sentence', () => {
  const round = (officer, n) =>
    `${officer} prepare ${n} -> A1 A2\ndeliver prepare ${n}\nA1 A2 promise\ndeliver promise ${n}\n`;
  const finish = (officer, n) => `${officer} accept ${n} 06:00 -> A1 A2\ndeliver accept ${n}\nA1 A2 accept
    deliver accepted ${n}\n${officer} announce 06:00 -> A1 A2 A3\ndeliver announce\n${ATTACK('06:00')}`;
  const PLAIN = PROMISED + finish('P1', 1);
  const HALF = `${PROMISED}P1 accept 1 06:00 -> A2\ndeliver accept 1\nA2 accepts\n`;
  test.each([
    ['Every army attacked at 06:00', PLAIN, {}],
    ['Every army attacked at 06:00, thanks to a report from Bo', HALF + round('P2', 2) + finish('P2', 2), {}],
  ])('can be “%s”', (words, moves, options) => {
    const { headline, cause } = tell(scene(moves, options));
    expect([headline, cause[0]]).toEqual([REACHED, `${words}.`]);
  });
});

describe('the explanation of the result', () => {
  test('of a broken agreement blames the fatal mistake, and not the harmless one before it', () => {
    const { headline, cause, points, misses, credits } = tell(
      scene(`${CARELESS(CHOSEN)}
        P2 prepare 2 -> A2 A3
        deliver prepare 2
        A2 answers P2 prepare 2 with [2 | 1 06:00] promise nothing
        A3 promises
        deliver promise 2
        P2 accept 2 07:00 -> A2 A3
        deliver accept 2
        A2 A3 accept`),
    );
    expect(headline).toEqual({
      words: 'Agreement broken: 06:00 and 07:00 were both chosen',
      won: false,
      tone: 'broken',
    });
    expect(cause).toEqual([
      'Bo had accepted #1 06:00, but reported “nothing” to #2.',
      expect.stringMatching(/^A promise must truly report/),
    ]);
    expect(points).toEqual([
      'Ann proposed #1 06:00.',
      'Al and Bo accepted #1 06:00, so it was chosen.',
      'Bo had accepted #1 06:00, but reported “nothing” to #2.',
      'Pia proposed #2 07:00.',
      '#2 07:00 was chosen too, although 06:00 already had been!',
    ]);
    expect(misses.clean).toBe('2 mistakes. Al promised #1 without writing it down.');
    expect(credits).toEqual({});
  });

  test.each([
    ['break-g2', 'Bo promised #2 without writing it down.', /^The rule is “Write the number down/],
    ['break-g3', 'Bo promised #2, but then accepted the lower #1.', /^Generals must refuse/],
    ['break-o3', 'Pia proposed 07:00, although a promise reported #1 06:00.', /^Officers must propose/],
  ])('of %s gives the move and then its rule, and the board shows the mistake', (name, move, rule) => {
    const { cause, beats } = tell(example(name));
    expect(cause).toEqual([move, expect.stringMatching(rule)]);
    expect(beats.filter(({ type }) => type === 'mistake')).not.toEqual([]);
  });

  test('of a victory shows a harmless slip on the board, and calls it lucky', () => {
    const { headline, cause, points, misses, credits } = tell(scene(`${CARELESS(WON)}A3 orders attack 06:00`));
    expect([headline, cause[0]]).toEqual([
      { words: 'Consensus reached: 06:00, despite a mistake', won: true, tone: 'flawed' },
      'Every army attacked at 06:00, though a safety rule was broken.',
    ]);
    expect(misses.clean).toBe('1 mistake. Al promised #1 without writing it down. Luckily, it did no harm.');
    expect(cause.slice(1).join()).not.toMatch(/rule|luck/i);
    expect(points.filter((words) => words.startsWith('Al promised #1 without'))).toHaveLength(1);
    expect(credits.A1).not.toContain('promise');
  });

  test('of a proposal that counted one promise twice says that the promise was a duplicate', () => {
    const moves = 'P1 prepare 1 -> A1 A2\ndeliver prepare 1\nA1 promises\ndeliver promise 1\ndeliver again promise 1\n';
    const { points } = tell(scene(`${moves}P1 accept 1 06:00 -> A1 A2`));
    expect(points).toContain(
      'Ann proposed #1 06:00 with only one promise for that number, and it takes 2. A reply that arrives twice counts only once.',
    );
  });

  const raid = (seat) => ({ more: [{ type: 'crashed', seat }] });
  const ASKED = 'P1 prepare 1 -> A1 A2\n';
  const HALF = `${ASKED}deliver prepare 1\nA1 promises\ndeliver promise 1`;
  test.each([
    ['a duel', example('duel'), /^No consensus/, 'Ann and Pia outbid each other for 3 rounds.'],
    [
      'a capture',
      scene(`${ASKED}capture prepare 1`),
      /^No consensus/,
      'the red army captured “prepare #1” on its way from Ann to Al.',
    ],
    ['an unanswered letter', scene(HALF), /^No consensus/, 'The game ended before Bo answered “prepare #1” from Ann.'],
    ['a raid', scene(HALF, raid('A2')), /^No consensus/, 'The red army raided Bo.'],
    ['a raid on the officer', scene(PROMISED, raid('P1')), /^No consensus/, 'The red army raided Ann.'],
    ['no proposal', scene(PROMISED), /^No consensus/, 'Ann had enough promises for #1, but never proposed.'],
    ['too few letters', scene('P1 prepare 1 -> A1'), /^No consensus/, 'Ann wrote to too few generals for a majority.'],
    ['no letter', scene('dawn'), /^No consensus/, 'No officer asked for a promise.'],
    [
      'a lost proof',
      scene(`${CHOSEN}capture accepted 1`),
      /^Consensus reached: 06:00 Nobody knew/,
      'the red army captured “accepted #1, 06:00” on its way from Al to Ann.',
    ],
    [
      'no announcement',
      scene(PROVED, AT_DAWN),
      /^Consensus reached: 06:00 Too few armies heard/,
      'Ann could prove 06:00, but never announced it.',
    ],
    [
      'false news',
      scene('P1 announce 09:00 -> A2\ndeliver announce\nA2 orders attack 09:00'),
      /^No consensus/,
      'Ann announced 09:00 without proof.',
    ],
  ])('of a stalled game names its cause: %s', (_, record, heading, words) => {
    const { headline, cause, won } = tell(record);
    expect([`${headline.words} ${cause[0]}`, won]).toEqual([expect.stringMatching(heading), false]);
    expect(cause).toContain(words);
  });

  test('distinguishes armies that guessed from those that had proof or never heard the time', () => {
    const { misses, stars } = tell(example('battle-luck'));
    expect(stars).toEqual({ agreed: true, together: false, clean: false });
    expect(misses.together).toBe('Army 3 (Cy) attacked on a guess. Army 2 (Bo and Pia) never heard the time.');
  });

  test('doesn’t call it a victory if the armies only guessed the same time', () => {
    const { headline, cause } = tell(scene('A1 orders attack 06:00\nA2 orders attack 06:00'));
    expect(headline).toEqual({ words: 'No consensus: no time was chosen', won: false, tone: 'mistaken' });
    expect(cause).toContain('armies 1 and 2 attacked at 06:00 on a guess.');
  });

  test('addresses the viewing player as “you” when players have no names', () => {
    const { cause } = tell(example('break-g4'), { names: new Map(), seat: 'A2' });
    expect(cause[0]).toBe('you had accepted #1 06:00, but reported “nothing” to #2.');
  });

  test('uses no Paxos terms for a game in which the armies only exchange announcements', () => {
    const { headline, cause } = tell(example('announcements-alone'));
    expect([headline.words, ...cause]).toEqual([
      'The armies attacked together',
      'armies 1 and 2 attacked together at 06:00.',
      'It worked, but they couldn’t both be sure of it.',
      'Nobody confirmed the last letter, from Ann.',
    ]);
  });
});

describe('the credits for each player’s contribution to a win', () => {
  test.each(['deliver', 'capture'])('leave out letters that were late or lost (%s)', (fate) => {
    const { credits } = tell(
      scene(`P1 prepare 1 -> A1 A2 A3
        deliver prepare 1
        A1 A2 A3 promise
        deliver A1 promise 1
        deliver A2 promise 1
        P1 accept 1 06:00 -> A1 A2 A3
        ${fate} A3 promise 1
        deliver accept 1
        A1 A2 A3 accept
        deliver A1 accepted 1
        deliver A2 accepted 1
        ${fate} A3 accepted 1
        P1 announce 06:00 -> A2 P2
        deliver announce
        P2 announce 06:00 -> A1
        ${fate} P2 announce
        ${ATTACK('06:00')}`),
    );
    expect(credits).toEqual({
      A1: 'gave a promise that counted and joined the deciding majority',
      A2: 'gave a promise that counted and joined the deciding majority',
      P1: 'proposed 06:00, got the proof first and announced it',
    });
  });

  test('list the viewing player first', () => {
    expect(Object.keys(tell(scene(WON), { seat: 'P1' }).credits)).toEqual(['P1', 'A1', 'A2']);
  });

  test('go to the general who reported a time, and to the officer who gave up their own for it', () => {
    const record = scene(
      `${PROMISED}P1 accept 1 06:00 -> A2
      deliver accept 1
      A2 accepts
      P2 prepare 2 -> A2 A3
      deliver prepare 2
      A2 A3 promise
      deliver promise 2
      P2 accept 2 06:00 -> A2 A3
      deliver accept 2
      A2 A3 accept
      ${ATTACK('06:00')}`,
      { header: { wishes: { P1: '06:00', P2: '07:00' } } },
    );
    const { credits, points } = tell(record);
    expect(credits).toEqual({
      P1: 'proposed 06:00',
      A2: 'reported 06:00 and joined the deciding majority',
      A3: 'gave a promise that counted and joined the deciding majority',
      P2: 'gave up 07:00 for 06:00',
    });
    expect(points).toContain('Bo reported 06:00, so Pia gave up 07:00 for it.');
  });
});

describe('the red army in a game’s result', () => {
  test('wins if the armies don’t, and is told which letters it captured', () => {
    const game = new AnyGame(headerOf('paxos', 'red'));
    expect(game.act({ type: 'prepare', n: 1, to: ['A1', 'A2'] }, player('P1'))).toBeNull();
    for (const { letter, copy } of game.state.messengers.values()) game.act({ type: 'capture', letter, copy }, RED);
    const { headline, cause } = summaryForRedArmy(tell(game, { red: 'you' }));
    expect(headline).toEqual({ words: 'You stopped them', won: true });
    expect(cause.join(' ')).toMatch(/^No consensus.* You captured a letter: “prepare #1”\./);
    expect(tell(game, { red: 'Rex' }).cause[0]).toMatch(/^Rex captured “prepare #1”/);
  });

  const campaign = { ends: 300_000, catches: 6 };
  /** A night with a commander, who made the captures if `byRed`. It is read back from its text, as a page gets it. */
  function night(moves, byRed) {
    const { header, events } = scene(moves, { header: { campaign } });
    const marked = events.map((event) => (event.type === 'captured' && byRed ? { ...event, byRed } : event));
    return readRecord(BUILT_IN, [header, ...marked].map((line) => `${JSON.stringify(line)}\n`).join('')).record;
  }

  test.each(['Rex', null])('gets no credit for letters that were lost by chance (its commander: %s)', (red) => {
    const summary = tell(night('P1 prepare 1 -> A1 A2\ncapture prepare 1', false), { red });
    expect(summary.cause).toEqual(['“prepare #1” went astray on its way from Ann to Al.']);
    expect(summary.points).toContain('A letter from Ann to Al went astray.');
    expect(summaryForRedArmy(summary).headline).toEqual({ words: 'You win: they fell short', won: true });
  });

  test('is named in the armies’ victory, and its capture is a turning point', () => {
    const moves = `P1 prepare 1 -> A3\ncapture prepare 1\n${WON}A3 orders attack 06:00`;
    const { cause, points } = tell(night(moves, true), { red: 'Rex' });
    expect(cause[0]).toBe('Every army attacked at 06:00, though Rex captured a letter.');
    expect(points).toContain('Rex captured a letter from Ann to Cy.');
  });

  test.each([
    [['a', 'b', 'c'], 'You captured 3 letters: a, b and c.'],
    [['a', 'b', 'c', 'd'], 'You captured 4 letters, including a, b and c.'],
  ])('has its captures summarised with “including” only if some aren’t listed: %j', (catches, words) => {
    expect(summaryForRedArmy({ ...tell(scene(WON)), catches }).cause[1]).toBe(words);
  });

  test('is never shown a victory when it has lost', () => {
    expect(summaryForRedArmy(tell(scene(WON))).headline).toEqual({ words: 'You couldn’t stop them', won: false });
  });
});

describe('the result of a two-phase commit game', () => {
  const told = (name) => tell(example(`two-phase-commit/${name}`));

  test('counts a rightful abort as agreement, and credits the veto', () => {
    const { headline, cause, credits } = told('one-veto');
    expect([headline.won, cause[0]]).toEqual([true, 'Bo said no, and one no is enough.']);
    expect(credits).toEqual({ A2: 'said no in time', P1: 'called it off and sent the abort' });
  });

  test('explains blocking, and shows the raid on the officer', () => {
    const { headline, cause, points } = told('blocked');
    expect(headline).toEqual({ words: 'Blocked: the generals can only wait', won: false });
    expect(cause.join(' ')).toContain('They can’t go home');
    expect(points).toContain('The red army raided Ann.');
  });

  test('says why an officer who was raided called the attack off', () => {
    const game = new AnyGame(headerOf('two-phase-commit', 'raid'));
    expect(game.act({ type: 'send', kind: 'prepare', to: ['A1', 'A2', 'A3'] }, player('P1'))).toBeNull();
    game.act({ type: 'raid', seat: 'P1' }, RED);
    game.play(120_000, [{ at: 30_000, type: 'recover', seat: 'P1' }]);
    expect(tell(game).cause[0]).toBe('A raid kept Ann from counting every vote.');
  });

  test('credits the general who told an undecided general the outcome', () => {
    expect(told('ask-a-neighbour').credits.A1).toContain('ended another general’s doubt');
  });

  test('blames a split on the general who said yes without writing “prepared”, and calls a right guess lucky', () => {
    expect(told('break-t6').cause[1]).toBe('Bo sent “yes” with “working” in the notebook.');
    expect(told('lucky-guess').misses.clean).toMatch(/^1 mistake\. Bo decided to commit .* did no harm\.$/);
  });

  test('blames the fatal slip, and not a harmless one before it', () => {
    const record = example('two-phase-commit/break-t3');
    const isYes = (event) => event.type === 'answered' && event.by === 'A1' && event.reply?.kind === 'yes';
    const events = record.events.map((event) => (isYes(event) ? { ...event, notebook: { state: 'working' } } : event));
    const { cause, misses } = tell({ ...record, events });
    expect(cause.slice(1, -1)).toEqual(['Bo said yes, and then aborted without being told to.']);
    expect(misses.clean).toMatch(/^2 mistakes\. Al sent “yes” with [^.]*\.$/);
  });
});

describe('the chosen time, who knew it, and who attacked', () => {
  const summary = () => tell(scene(CHOSEN + ATTACK('07:00')));

  test('are reported separately when the armies guess a time other than the chosen one', () => {
    const { headline, cause, facts, stars } = summary();
    expect(headline).toEqual({ words: 'The wrong time: 06:00 was chosen, not 07:00', won: false, tone: 'mistaken' });
    expect(cause.at(-1)).toBe('armies 1, 2 and 3 attacked at 07:00 on a guess.');
    expect(facts).toMatchObject([
      { label: 'Chosen', lines: [{ chosen: '06:00' }] },
      { label: 'Known to', lines: [{ words: 'No one' }] },
      { label: 'Attacked', lines: Array(3).fill({ words: 'at 07:00, on a guess' }) },
    ]);
    expect(stars.agreed).toBe(false);
  });

  test('an army that attacked alone is named in the cause, and its order is attributed to who gave it', () => {
    const { cause, battle } = tell(scene(`${PROMISED}A2 orders attack 06:00`));
    expect(cause).toContain('army 2 attacked alone at 06:00, and was lost.');
    expect(battle.orders[1]).toMatchObject({ by: 'A2', fate: 'repelled' });
  });

  test('nobody gets credit in a defeat', () => {
    expect(summary().credits).toEqual({});
    expect(tell(scene(PROVED, AT_DAWN)).credits).toEqual({});
  });
});

describe('reporting mistakes', () => {
  const kinds = ({ charges }) => charges.map(({ kind }) => kind);

  test('neither a safe move that differs from the textbook’s nor a slow one is counted as a mistake', () => {
    const summary = tell(example('value-unconventional'));
    expect([kinds(summary), summary.stars.clean]).toEqual([['safe'], true]);
    expect(
      kinds(tell(scene('P1 prepare 1 -> A1\ndeliver prepare 1\nA1 answers P1 prepare 1 with [0 | nothing] reject 0'))),
    ).toEqual(['slow']);
  });

  test('counting a duplicate acceptance and then announcing the time is one mistake, which mentions the duplicate', () => {
    const moves = `${CHOSEN}deliver A1 accepted 1\ndeliver again A1 accepted 1\nP1 claims 1 06:00\nP1 announce 06:00 -> A2 A3`;
    expect(tell(scene(moves)).charges).toMatchObject([
      { rule: 'O7', sequels: ['O8'], words: expect.stringContaining('A reply that arrives twice') },
    ]);
    expect(tell(scene(moves), { isOpen: false }).charges).toHaveLength(1);
  });

  test('wrong answers that follow from one wrong notebook entry count as part of that mistake', () => {
    expect(tell(example('break-g2')).charges).toMatchObject([{ rule: 'G2', sequels: ['G3'], isBlamed: true }]);
  });
});

describe('the turning points listed in a game’s result', () => {
  test('include both a captured proposal and a captured announcement', () => {
    const { points } = tell(
      scene(`${PROMISED}P1 accept 1 06:00 -> A3\ncapture accept 1\n${CHOSEN.replace(PROMISED, '')}deliver accepted 1
        P1 announce 06:00 -> A2 A3\ndeliver announce -> A2\ncapture announce\nP1 orders attack 06:00\nA2 orders attack 06:00`),
    );
    expect(points.filter((words) => words.includes('captured a letter from Ann to Cy'))).toHaveLength(2);
  });

  test('include a raid even if it destroyed no letter', () => {
    const { points } = tell(scene(`${WON}A3 orders attack 06:00`, { more: [{ type: 'crashed', seat: 'P3' }] }));
    expect(points).toContain('The red army raided officer 3.');
  });
});

describe('credit after a seat changes hands', () => {
  /** Bo promises, and then `next` takes the seat and accepts. */
  function handedOver(next) {
    const { header, events } = scene(WON);
    const at = events.findIndex(({ type, letter }) => type === 'sent' && letter.kind === 'accept');
    const seated = (fields, { at }) => ({ type: 'seated', seat: 'A2', at, ...fields });
    const all = events
      .toSpliced(at, 0, seated(next, events[at]))
      .toSpliced(0, 0, seated({ player: 'bo', bot: false }, events[0]));
    return { header, events: all.map((event, i) => ({ ...event, seq: i + 1 })) };
  }
  const creditsOf = ({ credited }) =>
    credited.filter(({ seat }) => seat === 'A2').map(({ who, isOwn, words }) => [who, isOwn, words]);

  test('a bot that covered for a player is credited with its own moves', () => {
    const summary = tell(handedOver({ player: 'bo', bot: true }), { seat: 'A2' });
    expect(creditsOf(summary)).toEqual([
      ['Bo', true, 'gave a promise that counted'],
      ['general 2 (bot)', false, 'joined the deciding majority'],
    ]);
    expect(summary.points).toContain('Al and general 2 (bot) accepted #1 06:00, so it was chosen.');
  });

  test('a player who left the seat keeps the credit for their earlier moves', () => {
    const people = new Map([['bo', 'Bea']]);
    expect(creditsOf(tell(handedOver({ player: 'later', bot: false }), { seat: 'A2', people }))).toEqual([
      ['Bo', true, 'joined the deciding majority'],
      ['Bea', false, 'gave a promise that counted'],
    ]);
  });
});
