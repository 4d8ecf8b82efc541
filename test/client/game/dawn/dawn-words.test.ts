/** What the dawn of a battle or a scene tells each player. */
import { beforeEach, describe, expect, test } from 'vitest';
import { gather, pass } from '../../../../tools/bench/support/friend.ts';
import { SimulatedHost } from '../../../../tools/bench/support/simulated-host.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { narrationOf } from '#client/protocols/paxos/desk/narration.ts';
import * as words from '#client/protocols/paxos/judge/dawn-words.ts';
import { summaryOf } from '#client/protocols/paxos/judge/summary.ts';
import { isOwnMove } from '#client/replay/viewer/voice.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { storySettings } from '#shared/engine/room/battle.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import { playerDebriefOf } from '#shared/protocols/paxos/account/what-if.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
import { example, judged, scene, wildGames, withEvents } from '../../../shared/protocols/paxos/table/games.ts';
import { castOf } from '../../support/render.ts';

beforeEach(() => language.choose('en'));

const NAMES = new Map(Object.entries({ P1: 'Ann', P2: 'Pia', A1: 'Al', A2: 'Bo', A3: 'Cy' }));
const CROSSING = example('story-crossing');

/** As BattleDawn.svelte puts it together. */
function tell(
  { header, events },
  seat,
  { slips = [], shown = [], names = NAMES, people = undefined, isStopped = false, ownMistake = '' } = {},
) {
  const { game, account } = judged({
    header: { wishes: { P1: '06:00', P2: '07:00' }, ...header, battle: true },
    events: isStopped ? events : events.filter(({ type }) => type !== 'ended'),
  });
  const reader = { cast: namedCast(castOf(header), names), seat, people };
  const dawn = dawnSummaryOf(game, account);
  const telling = words.dawnNarrationFor(account, reader);
  const summary = { ...summaryOf(account, reader), ownMistake };
  const isOwn = (seq) => isOwnMove(account, { seat, seq });
  const part = playerDebriefOf(game, account, { seat, isOwn, experience: { slips, shown } });
  const said = (text) => reader.cast.sentence(text).replaceAll('\u00a0', ' ');
  const { whatIf } = part;
  return {
    summary,
    part,
    table: dawn.table,
    headline: summary.headline.words,
    beats: words.dawnCaptionsOf(dawn, telling).map((beat) => said(beat.words)),
    rest: said(words.dawnTakeawayWords(dawn, part, summary, telling)),
    untold: said(words.untoldMistakeWords(part, words.dawnTakeawayWords(dawn, part, summary, telling), telling)),
    sources: dawn.armies.map((army) => words.orderSourceWords(army, telling).replaceAll('\u00a0', ' ')),
    whatIf: whatIf && [words.questionWords(whatIf), words.whatIfAnswerWords(whatIf, telling)].map(said),
  };
}

const round = (officer, n, generals) =>
  `${officer} prepare ${n} -> ${generals}\ndeliver prepare ${n}\n${generals} promise\ndeliver promise ${n}\n`;
const proposal = (officer, n, time, generals) =>
  `${officer} accept ${n} ${time} -> ${generals}\ndeliver accept ${n}\n${generals} accept\ndeliver accepted ${n}\n`;
const obeyed = (teller, time, generals) =>
  `${teller} announce ${time} -> ${generals}\ndeliver ${teller} announce\n` +
  generals.replaceAll(/(A\d) ?/g, `$1 orders attack ${time}\n`);
const ALL = 'A1 A2 A3';
/** Only Al accepts Ann's 06:00. */
const BEGUN = round('P1', 1, 'A1 A2') + proposal('P1', 1, '06:00', 'A1');
const OVERTAKING = round('P2', 2, 'A2 A3') + proposal('P2', 2, '07:00', 'A2 A3');
const ADOPTING = round('P2', 2, 'A1 A2') + proposal('P2', 2, '06:00', 'A1 A2');
const ONE_ROUND = round('P1', 1, 'A1 A2') + proposal('P1', 1, '06:00', 'A1 A2');

const ORDERS = [1, 2, 3].flatMap((army) => [
  { type: 'sent', letter: { id: `news${army}`, kind: 'announce', from: 'P1', to: `A${army}`, value: '07:00' } },
  { type: 'delivered', letter: `news${army}` },
  { type: 'ordered', army, by: `A${army}`, value: '07:00' },
]);
const CROSSED = withEvents(CROSSING, CROSSING.events.findLastIndex(({ type }) => type !== 'ended') + 1, ...ORDERS);

describe('the explanation of a won battle', () => {
  test('names the general who was in both majorities, and says how each army learned the time', () => {
    const carried = 'Any two majorities share a general. Here Bo carried 07:00 from #2 to #3 by reporting it.';
    expect(tell(CROSSED, 'P1')).toMatchObject({
      headline: 'Consensus reached: 07:00',
      beats: ['Bo and Cy accepted #2 07:00, so it was chosen.', carried, 'You told army 3 to attack at 07:00.'],
      sources: ['you had proof', 'Pia had proof', 'told by you'],
      rest: carried,
      whatIf: ['What if you had proposed 06:00?', 'Then army 1 could have marched alone at 06:00.'],
    });
  });

  const SENT_TO_ALL = BEGUN.replace('06:00 -> A1\ndeliver accept 1', `06:00 -> ${ALL}\ndeliver accept 1 -> A1`);
  test.each([
    ['Al carried 06:00 to #2 by reporting it. #1 was never chosen, but Pia couldn’t know.', SENT_TO_ALL + ADOPTING],
    ['Al reported 06:00, so Pia adopted it.', BEGUN + round('P2', 2, ALL) + proposal('P2', 2, '06:00', 'A1 A2')],
    ['#1 06:00 never got a majority, which left #2 free to choose 07:00.', BEGUN + OVERTAKING],
    ['A majority accepted 06:00 under one number, so nothing can replace it.', ONE_ROUND],
  ])('can have the summary “%s”', (rest, moves) => {
    const [, officer, time] = [...moves.matchAll(/(P\d) accept \d (\S+)/g)].at(-1);
    expect(tell(scene(moves + obeyed(officer, time, ALL)), null).rest).toBe(rest);
  });

  test('highlights a rule that the player has broken, or else one that they haven’t been shown', () => {
    const kindOf = (seat, experience) => tell(CROSSED, seat, experience).part.move.kind;
    expect([[], ['refused'], ['refused', 'reported']].map((shown) => kindOf('A2', { shown }))).toEqual([
      'refused',
      'reported',
      'refused',
    ]);
    expect(tell(CROSSED, 'A2', { slips: ['G4'], shown: ['reported'] }).rest).toMatch(/^Your report warned/);
    expect(tell(CROSSED, 'A2', { slips: ['G3'] }).rest).toMatch(/^You kept your promise and refused #1/);
  });

  test('highlights that the player waited for promises, if they were once warned for using old ones', () => {
    const hurried = `${round('P1', 1, 'A2')}P1 prepare 4 -> A1 A2\ndeliver prepare 4\nA1 A2 promise
      deliver A1 promise 4\nA3 orders hold\nA3 orders hold\nA3 orders hold\ndeliver A2 promise 4\n`;
    const record = scene(hurried + proposal('P1', 4, '06:00', 'A1 A2') + obeyed('P1', '06:00', ALL));
    expect(tell(record, 'P1', { slips: ['O2'] }).part.move).toMatchObject({ kind: 'waited', hasSlipped: true });
  });

  test.each([
    [CROSSED, 'P1', 'You followed the highest-numbered report, so no chosen time could be lost.'],
    [
      scene(BEGUN + ADOPTING + obeyed('P2', '06:00', ALL)),
      'P2',
      'You gave up 07:00 for the reported 06:00. Giving way is how the team wins.',
    ],
  ])('uses the player’s own move as its summary, once they have played a battle before (%#)', (record, seat, rest) => {
    expect(tell(record, seat, { shown: ['refused'] }).rest).toBe(rest);
  });

  test('gives a player no credit for the moves that a bot made in their seat', () => {
    const seated = (bot) => ({ type: 'seated', seat: 'A2', player: 'm1', bot });
    const back = CROSSED.events.findLastIndex(({ type, by }) => type === 'answered' && by === 'A2') + 1;
    const { part, beats } = tell(withEvents(withEvents(CROSSED, back, seated(false)), 0, seated(true)), 'A2');
    expect(part).toEqual({ mistake: null, move: null, whatIf: null });
    expect(beats[0]).toBe('General 2 (bot) and Cy accepted #2 07:00, so it was chosen.');
  });

  test('describes a mistake that luckily did no harm, and what it could have cost', () => {
    const early = 'P1 claims 1 06:00\nP1 announce 06:00 -> P3\n';
    const record = scene(BEGUN + early + proposal('P1', 1, '06:00', 'A2') + obeyed('P1', '06:00', ALL));
    expect(tell(record, 'P1')).toMatchObject({
      headline: 'Consensus reached: 06:00, despite a mistake',
      rest: 'You called 06:00 chosen with only one acceptance of #1 06:00, and it takes 2. With luck, it did no harm.',
      sources: ['spoke too soon', 'told by you', 'told by you'],
      whatIf: ['What if you had been less lucky?', 'Then army 1 could have marched alone at 06:00.'],
    });
  });
});

describe('the explanation of a battle that goes wrong', () => {
  test('shows both majorities of a broken agreement, and marks only the wrong move', () => {
    const { beats, rest, whatIf, table } = tell(example('break-o3'), 'A3');
    const wrong = 'Pia proposed 07:00, although a promise reported #1 06:00.';
    expect([beats, rest]).toEqual([
      [
        'Al and Bo accepted #1 06:00, so it was chosen.',
        wrong,
        expect.stringMatching(/^Officers must propose the time in the highest-numbered report/),
        'Bo and you accepted #2 07:00, so a second attack time was chosen.',
      ],
      wrong,
    ]);
    expect(whatIf).toEqual([
      'What if the rule had been kept?',
      'Use the reported time with the highest number. Then only 06:00 is chosen.',
    ]);
    expect(table.map(({ verdict, broke }) => [verdict, broke])).toEqual([
      ['chosen', undefined],
      ['clash', 'O3'],
    ]);
    expect(table.map(({ cells }) => cells.filter(({ isLink }) => isLink))).toMatchObject([
      [{ general: 'A2', state: 'accepted', broke: undefined }],
      [{ general: 'A2', promise: { report: { n: 1 } }, broke: undefined }],
    ]);
  });

  test('lists each of several mistakes, and uses the viewing player’s own as its summary', () => {
    const hid = (general) => `${general} answers P2 prepare 2 with [2 | 1 06:00] promise nothing\n`;
    const lies = round('P2', 2, 'A1 A2').replace('A1 A2 promise\n', hid('A1') + hid('A2'));
    const { beats, rest } = tell(scene(ONE_ROUND + lies + proposal('P2', 2, '07:00', 'A2 A3')), 'A2');
    const hidden = 'had accepted #1 06:00, but reported “nothing” to #2.';
    expect([beats[1], rest]).toEqual([`Al ${hidden} You ${hidden}`, `You ${hidden}`]);
  });

  test('blames a false announcement on whoever started it, and not on whoever passed it on', () => {
    const news = `P1 claims 1 06:00\nP1 announce 06:00 -> P3\ndeliver P1 announce\n${obeyed('P3', '06:00', 'A1')}`;
    const told = tell(scene(BEGUN + news + OVERTAKING + obeyed('P2', '07:00', 'A2 A3')), 'A1');
    expect(told).toMatchObject({
      headline: 'The armies split between 06:00 and 07:00',
      rest: 'Ann called 06:00 chosen with only one acceptance of #1 06:00, and it takes 2.',
      summary: { stars: { agreed: { earned: false } } },
    });
    expect(told.beats.at(-1)).toBe(
      'Officer 3 told army 1 to attack at 06:00. Army 1 attacked at 06:00, which was never chosen, and was lost.',
    );
  });

  test('counts a premature claim, announcement and attack order as one mistake, and its what-if corrects the order too', () => {
    const tap = 'P1 claims 1 06:00\nP1 announce 06:00 -> A3\nP1 orders attack 06:00\n';
    const { beats, whatIf, table } = tell(scene(BEGUN + tap + OVERTAKING + obeyed('P2', '07:00', 'A2 A3')), 'P1');
    expect(beats.filter((beat) => beat.startsWith('You'))).toEqual([
      'You called 06:00 chosen with only one acceptance of #1 06:00, and it takes 2.',
    ]);
    expect(table.map(({ broke }) => broke)).toEqual(['O7', undefined]);
    expect(whatIf?.[1]).toBe('Then the armies wait for proof, and none attacks at the wrong time.');
  });

  test('blames the first attack on a guess on the player who ordered it', () => {
    const guesses = 'P1 claims 1 06:00\nA2 orders attack 06:00\nA3 orders attack 08:00';
    const { beats, rest } = tell(scene(BEGUN + guesses), 'P1');
    expect(beats.slice(0, 2)).toEqual(['No majority accepted a time under one number.', rest]);
    expect(rest).toBe('Bo ordered the attack at 06:00 on a guess.');
  });

  test('tells a player of their own mistake once, even if another player’s decided the battle', () => {
    const game = scene(BEGUN + 'P1 claims 1 06:00\nA2 orders attack 06:00');
    const untold = ['P1', 'A2', 'A3'].map((seat) => tell(game, seat).untold);
    expect(untold).toEqual(['You called 06:00 chosen with only one acceptance of #1 06:00, and it takes 2.', '', '']);
  });

  test('says what stalled the battle if nothing was decided', () => {
    expect(tell(example('duel'), 'A1')).toMatchObject({
      headline: 'No consensus: no time was chosen',
      beats: [
        'No majority accepted a time under one number.',
        'Ann and Pia outbid each other for 3 rounds.',
        'Pia had enough promises for #4, but never proposed.',
        'Nobody broke a rule. Paxos never chooses two different times, but it can’t promise to finish.',
      ],
      rest: 'Ann and Pia outbid each other for 3 rounds.',
      whatIf: null,
    });
  });

  test('doesn’t call a stopped battle a defeat', () => {
    const { summary, rest } = tell(withEvents(scene(BEGUN), scene(BEGUN).events.length, { type: 'ended' }), 'A1', {
      isStopped: true,
    });
    expect(summary).toMatchObject({ headline: { words: 'The battle was stopped', won: null }, battle: null });
    expect(rest).toBe('No time was chosen.');
  });

  test('blames nobody when a notebook was erased by rain', () => {
    const { header, events } = example('lost-notebook');
    const rained = {
      header,
      events: events.map((event) => (event.type === 'wrote' ? { ...event, world: true } : event)),
    };
    const lost = withEvents(rained, events.length - 1, { type: 'ordered', army: 2, by: 'P2', value: '07:00' });
    const { beats, rest, table } = tell(lost, 'A2');
    expect(rest).toBe('Not your fault: rain erased your notebook.');
    expect(beats[1]).toBe(
      `${rest} You then relied on that notebook. You had accepted #1 06:00, but reported “nothing” to #2.`,
    );
    expect(JSON.stringify(table)).not.toContain('broke');
  });

  test.each([
    ['You', { player: 'now', bot: false }],
    ['General 2 (bot)', { player: 'now', bot: true }],
    ['Bea', { player: 'before', bot: false }],
  ])('names the player who had the seat at the mistake: %s', (who, first) => {
    const record = example('break-g8');
    const taken = withEvents(record, record.events.length - 1, {
      type: 'seated',
      seat: 'A2',
      player: 'now',
      bot: false,
    });
    const people = new Map([['before', 'Bea']]);
    const { rest, part } = tell(withEvents(taken, 0, { type: 'seated', seat: 'A2', ...first }), 'A2', { people });
    expect(rest).toBe(`${who} accepted #1 without writing it down.`);
    expect(part.mistake !== null).toBe(who === 'You');
  });
});

test('any battle has a consistent result, a summary of at most 32 words, and correct grammar with “you”', () => {
  let addressed = 0;
  for (const record of [...wildGames(), CROSSED]) {
    const { id, armies } = record.header;
    const seats = seatsOf(armies);
    const seat = judged(record).account.mistakes.at(-1)?.by ?? seats[record.events.length % seats.length];
    const people = new Map(seats.map((one) => [one, `Person-${one}`]));
    const { summary, headline, beats, rest, sources, whatIf } = tell(record, seat, { names: people, people });
    const { won, tone } = summary.headline;
    expect(won && tone === undefined, id).toBe(Object.values(summary.stars).every(({ earned }) => earned));
    expect(summary.battle?.won ?? false, id).toBe(summary.stars.agreed.earned);
    if (summary.battle?.orders.some(({ fate }) => fate === 'repelled'))
      expect([won, summary.battle.won], id).toEqual([false, false]);
    if (!summary.stars.clean.earned) expect(summary.insight ?? '', id).not.toMatch(/couldn’t have known/);

    expect(`${headline} ${rest}`.split(/\s/).length, `${id}: ${headline} ${rest}`).toBeLessThanOrEqual(32);
    for (const line of [`${headline}.`, ...beats, rest, ...(whatIf ?? [])]) {
      expect(line, id).toMatch(/^[A-Z#“\d].*[.!?]$/);
      expect(line, id).not.toMatch(
        /undefined|NaN|\{| {2}|[.!] [a-z]|(?<!to )\byou(’s| (was|has|is|does)\b)|[a-z,] You\b/,
      );
    }
    expect([...beats, ...sources].join(), id).not.toMatch(new RegExp(`Person-${seat}(?!’s notebook)`));
    addressed += beats.filter((beat) => /\byou\b/i.test(beat)).length;
  }
  expect(addressed).toBeGreaterThan(30);
});

describe('the scripted scene in which two officers’ proposals cross', () => {
  test('shows its three captured letters in the result table, and its summary names the general with the outdated time', async () => {
    const world = new SimulatedHost('crossing');
    const room = await world.host.rooms.open(storySettings(outline, 'crossing'));
    const friends = await gather(world, room, 1, { pace: [1000, 2000], choose: promptedMove });
    friends[0].arrange({ type: 'start' });
    await pass(world, friends, 600, () => room.state.phase === 'over');
    const { record } = readRecord(await world.host.verdicts.record(room.state.session));
    await world.host.stop();

    const { summary, table, rest } = tell(record, 'P1', { names: new Map() });
    expect([summary.headline, summary.charge]).toEqual([{ words: 'Consensus reached: 07:00', won: true }, null]);
    expect(table.map(({ cells }) => cells.map(({ state }) => state).join(' '))).toEqual([
      'accepted refused captured',
      'captured accepted accepted',
      'accepted accepted captured',
    ]);
    expect(rest).toBe(
      'At the moment when 07:00 was chosen, general 1 still held 06:00, and couldn’t know. Only a majority decides.',
    );
    expect(summary.cause.at(-1)).toMatch(/got proof that 07:00 was chosen\.$/);
    expect(summary.beats.filter(({ tone }) => tone === 'captured')).toHaveLength(3);
  });

  test('in its stubborn-officer variant, says that the script ordered the officer’s mistake', () => {
    const { header, events } = example('story-stubborn');
    expect(tell({ header: { ...header, story: 'stubborn-officer' }, events }, 'P1').rest).toBe(
      'You proposed 06:00, although the highest-numbered report was #2 07:00. That was a secret order in the script.',
    );
  });

  test('is narrated during play from each seat’s own letters', () => {
    const cast = namedCast(castOf(CROSSING.header));
    function linesOf(seat, story, cue = null) {
      const { header, events } = perspectiveOf(judged(CROSSING).game.index, seat);
      const view = newView({ ...header, story }, seat);
      return events.map((event) => narrationOf({ ...viewEvent(view, event), cue }, cast)).join('');
    }
    expect(linesOf('A2', 'crossing')).toMatch(/nobody has told officer.1.*a rival’s #2.*carries 07:00/);
    expect(linesOf('P1', 'crossing', { task: 'accept' })).toMatch(/No reply from general.3\..*general.2 with #2/);
    expect(linesOf('A2', undefined)).toBe('');
  });
});

test('a player whom the referee stopped isn’t praised for the move that they made instead', () => {
  const stopped = { slips: ['G3'], ownMistake: 'The referee stopped you from accepting #1.' };
  expect(tell(CROSSED, 'A2', stopped).rest).not.toMatch(/^You kept your promise/);
});
