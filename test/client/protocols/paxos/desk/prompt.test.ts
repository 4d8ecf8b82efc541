/** The desk's line and its stamps, without a page. */
import { afterEach, describe, expect, test } from 'vitest';
import { m } from '#messages';
import { deskPromptOf, deskNextStep } from '#client/protocols/paxos/desk/prompt.ts';
import { LocalDeskActions } from '#client/protocols/paxos/desk/asides.svelte.ts';
import { replyOffers } from '#client/protocols/paxos/desk/general.ts';
import { statusLineOf } from '#client/protocols/paxos/desk/line.ts';
import { orderOffers } from '#client/protocols/paxos/desk/offers.ts';
import { GeneralsQuestions } from '#client/protocols/paxos/desk/questions.svelte.ts';
import { NO_LESSON } from '#client/protocols/paxos/lessons/lesson-context.svelte.ts';
import { hintWords } from '#client/ui/words/explanations.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { isAcceptor, seatsOf } from '#shared/engine/game/seats.ts';
import { generalBot, unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { adviceForOfficer, hintsOn, retryAt } from '#shared/protocols/paxos/play/help.ts';
import { isRefused } from '#shared/protocols/paxos/play/patience.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { castOf } from '../../../support/render.ts';
import {
  accept,
  battle,
  chosen,
  crossing,
  lateProposal,
  paxos,
  prepare,
  promised,
} from '../../../support/seated-game.ts';

afterEach(() => localStorage.clear());

const UNCOACHED = { level: 'exam', uncoached: true };
const TIMED_OUT = { isTimedOut: true };

const castNamed = (nameOf) => namedCast(castOf({}), new Map(seatsOf(5).map((seat) => [seat, nameOf(seat)])));
const STATE = {
  here: NO_LESSON,
  cast: castNamed((seat) => seat),
  isLesson: false,
  isMarked: false,
  mayCallDawn: false,
  isTimedOut: false,
  defersOrder: false,
};

/** `line` is the desk's own, and `aside` takes its place. `stamps` has Wait only where it is an answer, and `taps` has the moves of each. */
function deskAt(view, { hasCoachChanged = false, ...state } = {}) {
  const prompt = deskPromptOf({ ...STATE, view, ...state });
  const letter = prompt.isUrgent ? null : (unansweredRequests(view)[0] ?? null);
  const asides = new LocalDeskActions(() => prompt);
  const line = statusLineOf(prompt, { letter, progress: null, praise: '', hasCoachChanged });
  const questions = new GeneralsQuestions({ prompt, props: { now: () => view.at } });
  const aside = questions.quiz === null ? asides.line(false) : m.desk_quiz(questions.quiz);
  const taps = [];
  const sender = { paused: false, submit: (...moves) => taps.push(moves) };
  const orders = prompt.offersOrders ? orderOffers(prompt, null, sender) : questions.answers;
  const replies = letter === null ? orders : replyOffers(view, letter, null, sender);
  const offers = (isAcceptor(view.seat) ? replies : asides.officersOffers(null, sender)).filter(
    ({ key }) => key !== 'wait' || prompt.retry,
  );
  for (const { onpress } of offers) onpress();
  localStorage.clear();
  const hints = deskNextStep(prompt, letter).help ?? [];
  return {
    line,
    aside,
    hints,
    answer: questions.comment ?? asides.line(false),
    stamps: offers.map(({ title }) => title),
    taps,
  };
}

const desk = (game, state?) => deskAt(game.play.view, state);
const asking = (game) => game.by('P1', prepare(1));
const proposing = (game) => promised(game).by('P1', accept(1, '06:00'));
const refused = (game) =>
  promised(game).by('P2', prepare(2)).answer('A1', 'A2').by('P1', accept(1, '06:00')).answer('A1', 'A2');
const afterChoice = (game) => chosen(game).by('P2', prepare(2)).answer('A1', 'A2');
const tell = (game, to, from = 'P3') => game.by(from, { type: 'announce', to: [to], value: '06:00' }).wait();
const order = (game, by) => game.by(by, { type: 'order', value: '06:00' });

test.each([
  ['P1', {}, m.desk_job_officer({ quorum: 2, n: 1 }), ['Ask with #1']],
  ['A2', {}, m.desk_job_general({ quorum: 2 }), []],
  ['P1', UNCOACHED, m.desk_job_officer({ quorum: 2, n: 1 }), ['Ask with #1']],
])('a battle’s first prompt tells seat %s what its role must do, with the settings %j', (seat, told, line, stamps) => {
  expect(desk(battle(seat, told))).toMatchObject({ line, stamps });
});

test('the first battle without the referee’s warnings opens with a prompt that says so', () => {
  expect(desk(battle('P1', UNCOACHED), { hasCoachChanged: true }).line).toBe(m.desk_uncoached());
});

test('a match in which the referee warns again opens with a prompt that says why', () => {
  const game = battle('A1', { redLimits: { moves: 7, ends: 157_000 } });
  expect(desk(game, { hasCoachChanged: true }).line).toBe(m.desk_coached_match());
});

describe('an officer’s prompts and move buttons', () => {
  test('the prompt explains what a promise is, leaves the replies to their drawing, and names the generals who haven’t replied', () => {
    const game = asking(battle('P1'));
    expect(desk(game)).toMatchObject({ line: m.desk_round_promise(), stamps: [] });
    expect(desk(game.answer('A1')).line).toBe('');
    expect(desk(game.answer('A2').by('P1', accept(1, '06:00'))).line).toBe(m.desk_crossing());
    expect(desk(game, TIMED_OUT).line).toBe(m.desk_silent({ who: 'A1, A2 and A3' }));
    expect(desk(game.answer('A1', 'A2')).line).toBe('');
  });

  test.each([
    ['promises', asking, 'Propose 06:00'],
    ['acceptances', proposing, 'Attack at 06:00'],
  ])('the same move is offered with too few %s as with enough', (_, begin, move) => {
    for (const told of [{}, UNCOACHED]) {
      const game = begin(battle('P1', told));
      const stamps = ['A1', 'A2', 'A3'].map((general) => desk(game.answer(general)).stamps);
      expect(stamps).toEqual([[move], [move], [move]]);
    }
  });

  test('every reported time is offered, and supposing is suggested only once a majority has promised', () => {
    expect(desk(chosen(battle('P2')).by('P2', prepare(2)).answer('A1')).aside).toBeUndefined();
    expect(desk(crossing(battle('P1')))).toMatchObject({
      aside: m.desk_suppose_lead({ n: 2 }),
      stamps: ['Propose 06:00', 'Propose 07:00'],
    });
  });

  test('the prompt says that matching reports prove a time chosen only in a coached, ungraded game', () => {
    const proof = { line: m.desk_how_proof(), stamps: ['Attack at 06:00'] };
    const plain = {
      line: '',
      stamps: ['Attack at 06:00', 'Propose 06:00', 'Propose 07:00'],
    };
    expect(desk(afterChoice(battle('P2')))).toMatchObject(proof);
    expect(desk(afterChoice(battle('P2', UNCOACHED)))).toMatchObject(plain);
    expect(desk(afterChoice(paxos('P2', { level: 'coached' })), { isMarked: true }).line).toBe(plain.line);
  });

  test('in graded work, reports of one time bring the same buttons whether or not their numbers match', () => {
    const unproven = promised(paxos('P2', { level: 'coached' })).by('P1', accept(1, '06:00', ['A1']));
    unproven.answer('A1').by('P1', prepare(4)).answer('A1', 'A2');
    unproven.by('P1', accept(4, '06:00', ['A2'])).answer('A2');
    unproven.by('P2', prepare(5)).answer('A1', 'A2');
    const proven = afterChoice(paxos('P2', { level: 'coached' }));
    const stamps = ['Announce 06:00', 'Propose 06:00', 'Propose 07:00'];
    expect([proven, unproven].map((game) => desk(game, { isMarked: true }).stamps)).toEqual([stamps, stamps]);
  });

  test('at the guided level, the advised move (announcing the time) has a button, even in graded work', () => {
    const game = afterChoice(paxos('P2', { level: 'guided' }));
    expect(desk(game, { isMarked: true }).stamps).toEqual(['Announce 06:00']);
  });

  test('after a proposal under an old number, the next proposal offered uses the newer number', () => {
    const game = promised(battle('P1')).by('P1', prepare(4)).wait().by('P1', accept(1, '06:00')).answer('A1', 'A2');
    expect(desk(game).taps).toEqual([[accept(4, '06:00')]]);
  });

  test('after a refusal the prompt names who refused, and a new round is offered only after a while', () => {
    const game = battle('P1').by('P2', prepare(2)).answer('A1', 'A2').by('P1', prepare(1)).answer('A1', 'A2');
    expect(desk(game)).toMatchObject({ line: m.desk_refused({ who: 'A1 and A2' }), stamps: [] });
    expect(desk(game.by('P1', accept(1, '06:00')), TIMED_OUT)).toMatchObject({
      line: m.desk_refused({ who: 'A1 and A2' }),
      stamps: ['Ask again with #4'],
    });
  });

  test('after a raid, the prompt says to carry on instead of waiting for a general who hasn’t replied', () => {
    const game = proposing(battle('P1', UNCOACHED)).wait().reply('A1');
    game.by('host', { type: 'raid', seat: 'P1' }).by('host', { type: 'recover', seat: 'P1' }).wait();
    expect(desk(game, TIMED_OUT)).toMatchObject({
      line: m.desk_raided(),
      stamps: ['Attack at 06:00', 'Ask again with #4'],
    });
  });

  test('the back-off before a retry is capped at 20 s, however many rounds the officer has begun', () => {
    const game = battle('P3').by('P1', prepare(100)).wait();
    for (let n = 3; n < 100; n += 3) game.by('P3', prepare(n));
    expect(retryAt(game.answer('A1', 'A2').play.view, false) - game.now).toBe(20_000);
  });

  test('the time to retry isn’t postponed by resending, or by a reply that comes after the round has failed', () => {
    const game = asking(battle('P1')).wait(5000);
    const at = () => retryAt(game.play.view, true);
    const first = at();
    game.by('P1', prepare(1));
    expect(at()).toBe(first);
    const failed = refused(battle('P1'));
    const due = retryAt(failed.play.view, true);
    expect(retryAt(failed.wait(5000).answer('A3').play.view, true)).toBe(due);
  });

  test('“Resend” is offered only in games where letters are lost rather than held up', () => {
    const stamps = (told) => desk(asking(battle('P1', told)), TIMED_OUT).stamps;
    expect([stamps({}), stamps({ cunning: undefined })]).toEqual([
      ['Ask again with #4'],
      ['Resend', 'Ask again with #4'],
    ]);
  });

  test('after ordering the attack too soon, the officer can still ask again or announce the time', () => {
    expect(desk(order(refused(battle('P1')), 'P1'), TIMED_OUT).stamps).toContain('Ask again with #4');
    expect(desk(order(chosen(battle('P1')), 'P1')).stamps).toContain('Announce 06:00');
  });

  test('after announcing an unproven time, the attack order is offered only with help off', () => {
    const stamps = (told) => desk(tell(proposing(battle('P1', told)), 'P2', 'P1')).stamps;
    expect([stamps({}), stamps(UNCOACHED)]).toEqual([[], ['Attack at 06:00']]);
  });

  test.each([
    ['was told', (game) => tell(game, 'P1')],
    ['announced the time', (game) => tell(tell(chosen(game), 'P2', 'P1'), 'P3', 'P1')],
  ])('an officer who %s is offered no more moves once their general has ordered the attack', (_, begin) => {
    const line = m.order_other_attack({ who: 'A1', value: '06:00' });
    expect(desk(order(begin(battle('P1')), 'A1'))).toMatchObject({ line, stamps: [] });
  });

  test('retrying a mistake offers the mistaken kind of move, the right kind and “Wait”', () => {
    const stamps = (game, ...types) =>
      desk(game, { retry: { moves: types.map((type) => ({ type, value: '06:00' })), wait() {} } }).stamps;
    expect(stamps(afterChoice(battle('P2', UNCOACHED)), 'prepare', 'accept')).toEqual([
      'Propose 06:00',
      'Propose 07:00',
      'Ask again with #5',
      'Wait',
    ]);
    expect(stamps(tell(battle('P2', UNCOACHED), 'P2'), 'order')).toEqual([
      'Attack at 06:00',
      'Attack at 07:00',
      'Stay in camp',
      'Wait',
    ]);
  });
});

describe('a general’s prompts and move buttons', () => {
  const asked = (told = {}) => chosen(battle('A2', told)).by('P2', prepare(2)).wait();
  const replaced = (game) => crossing(game).by('P2', prepare(5)).answer('A1').by('P2', accept(5, '07:00')).answer('A1');

  test.each([
    ['A2', (game) => asking(game).answer('A2'), m.desk_kept_promise({ who: 'P1', n: 1 })],
    ['A2', chosen, m.desk_kept_vote({ value: '06:00' })],
    ['A2', afterChoice, m.desk_kept_report({ who: 'P2', value: '06:00' })],
    ['A2', (game) => lateProposal(game).reply('A2'), m.desk_kept_word({ n: 1, promised: 2 })],
    ['A1', replaced, m.desk_replaced({ who: 'P2', value: '06:00' })],
  ])('after a reply, the prompt explains its effect, except at the exam level: case %#', (seat, begin, line) => {
    expect([{}, UNCOACHED, { level: 'exam' }].map((told) => desk(begin(battle(seat, told))).line)).toEqual([
      line,
      line,
      m.lesson_wait_letters(),
    ]);
  });

  test('after a promise that hides an accepted time, the prompt doesn’t say that the reply protected anything', () => {
    const game = asked();
    const [[hiding]] = desk(game).taps;
    expect([hiding.reply.accepted, desk(game.by('A2', hiding)).line]).toEqual([null, m.lesson_wait_letters()]);
  });

  test('a proposal that must be refused gets the same prompt and buttons as one that should be accepted', () => {
    const posed = { line: m.desk_weigh_accept({ who: 'P1' }), stamps: ['Write it and accept', 'Refuse'] };
    expect([desk(lateProposal(battle('A2'))), desk(proposing(battle('A2')).wait())]).toMatchObject([posed, posed]);
  });

  test('“Is 06:00 chosen?” is asked only while the general can’t know, with help on and no raid under way', () => {
    const question = (game) => desk(game).aside;
    expect(question(chosen(battle('A2')))).toBe('Is 06:00 chosen?');
    const unasked = [
      (game) => tell(game, 'A2'),
      (game) => order(game, 'P2'),
      (game) => game.by('P2', accept(2, '07:00')).wait(),
      (game) => game.by('host', { type: 'raid', seat: 'A2' }),
    ].map((happen) => happen(chosen(battle('A2'))));
    expect([...unasked, chosen(battle('A2', UNCOACHED))].filter(question)).toEqual([]);
  });
});

describe.each(['guided', 'coached', 'exam'])('in random battles at the %s level', (level) => {
  const cast = castNamed(() => 'Mary Ann');
  const wishes = { P1: '06:00', P2: '07:00', P3: '08:00', P4: '09:00', P5: '10:00' };
  const objectionTo = (view, moves) => moves.flatMap((move) => hintsOn(view, move)).find(({ passes }) => !passes);

  /** Every seat taps its own desk, amid lost, late and copied letters and raids. */
  function* desks(seed, mistakes) {
    const dice = new Dice(`desk ${seed}`);
    const game = paxos('P1', { battle: true, level, wishes, armies: seed % 2 ? 5 : 3 });
    const views = Object.values(game.views).filter(({ seat }) => isAcceptor(seat) || seat < 'P4');
    for (let turn = 0; turn < 250 && !game.play.view.ended; turn += 1) {
      const view = dice.pick(views);
      const isTimedOut = !isAcceptor(view.seat) && view.sent.length > 0 && dice.below(5) === 0;
      const seen = deskAt(view, { cast, isTimedOut });
      yield { ...seen, view, isTimedOut, where: `seed ${seed}, turn ${turn}, ${view.seat}` };
      const taps = seen.taps.filter((moves) => !objectionTo(view, moves) || dice.below(10) < mistakes);
      if (taps.length > 0 && !view.down) for (const move of dice.pick(taps)) game.by(view.seat, move);
      for (const { letter, copy } of [...game.state.messengers.values()]) {
        const type = ['capture', 'copy', 'delay'][dice.below(40)];
        if (type !== undefined && copy < 2) game.by('host', { type, letter, copy, by: 4000 });
      }
      if (dice.below(100) === 0 && !view.down) game.by('host', { type: 'raid', seat: view.seat });
      game.wait(1000);
    }
  }

  test('no prompt, hint or warning has more than 25 words, or a gap where a name should be', () => {
    const said = new Set();
    for (const seed of seedsFrom(1, 40))
      for (const { view, line, aside, answer, hints, taps } of desks(seed, level === 'guided' ? 0 : 1)) {
        const warnings = taps.flatMap((moves) => objectionTo(view, moves) ?? []).map(hintWords);
        for (const words of [line, aside ?? line, answer ?? line, ...hints, ...warnings]) said.add(words);
      }
    expect(said.size).toBeGreaterThan(40);
    expect([...said].filter((words) => words.split(/\s/).length > 25 || /^ | [ .]/.test(words))).toEqual([]);
  });

  test('a button for a correct move is offered whenever a move is due', () => {
    const met = new Set();
    for (const seed of seedsFrom(1, 40))
      for (const { view, taps, isTimedOut, where } of desks(seed, 0)) {
        const due = isAcceptor(view.seat)
          ? generalBot(view)
          : adviceForOfficer(view, isTimedOut ? Infinity : -Infinity);
        if (due === null || view.down || view.ends !== null) continue;
        const right = taps.filter((moves) => !objectionTo(view, moves)).flat();
        const knows = view.knowledge.known.size > 0;
        // Without a guide, an officer may order once told, and may back off after a refusal.
        if (level !== 'guided' && !isAcceptor(view.seat) && (knows || isRefused(view))) {
          const isDue = view.order === undefined && (isTimedOut || knows);
          if (isDue) expect(right, where).not.toEqual([]);
          continue;
        }
        const gist = ({ type, n, value, reply }) => ({ type, value, reply, n: type === 'claim' || n });
        expect(right.map(gist), where).toContainEqual(gist(due));
        met.add(due.type);
      }
    expect([...met]).toEqual(expect.arrayContaining(['prepare', 'accept', 'answer', 'order']));
  });
});
