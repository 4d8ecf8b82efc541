/** The desk's policy, without a page. */
import { describe, expect, test } from 'vitest';
import { m } from '../../../../../client/platform/i18n/generated/messages.js';
import { agendaOf, hasTimedOut, stepFor, stepToOpen } from '../../../../../client/protocols/paxos/desk/agenda.ts';
import { notesFor, retryCountdown } from '../../../../../client/protocols/paxos/desk/notes.ts';
import { cardsOf } from '../../../../../client/protocols/paxos/desk/offers.ts';
import { NO_LESSON } from '../../../../../client/protocols/paxos/lessons/lesson-context.svelte.ts';
import { unanswered } from '../../../../../shared/protocols/paxos/play/bots/general-bot.ts';
import { accept, battle, chosen, lateProposal, paxos, prepare, promised } from '../../../support/seated-game.ts';

const UNCOACHED = { level: 'exam', uncoached: true, varied: true };
const cast = { label: (seat) => seat, offstage: () => [] };

const agenda = ({ play: { view } }, state = {}) =>
  agendaOf({
    view,
    here: NO_LESSON,
    cast,
    isLesson: false,
    isReplay: false,
    mayCallDawn: true,
    isTimedOut: false,
    ...state,
  });
const letterOf = (game) => unanswered(game.play.view)[0] ?? null;
const notes = (game, isEarly = false) =>
  notesFor(agenda(game), { letter: letterOf(game), progress: null, open: 'propose', praise: '', isEarly });

describe('an officer', () => {
  test.each([[{}], [UNCOACHED], [{ level: 'guided' }]])(
    'is advised to ask again as the countdown ends, with %j',
    (told) => {
      const game = battle('P1', told).by('P1', prepare(1)).answer('A1');
      const ends = retryCountdown(agenda(game));
      const dueAt = (now) => agenda(game, { isTimedOut: hasTimedOut(game.play.view, false, now) }).due.step;
      expect([dueAt(ends - 1), dueAt(ends)]).toEqual([null, 'ask']);
    },
  );

  test('has each stage of a round explained, and the rival behind a refusal named', () => {
    const game = battle('P1').by('P1', prepare(1));
    expect(notes(game, true)).toEqual([m.desk_round_promise({ n: 1 })]);
    expect(notes(game.answer('A1'))).toEqual([m.desk_round_nothing({ who: 'A1' })]);
    game.answer('A2').by('P3', prepare(6)).answer('A2').by('P1', accept(1, '06:00'));
    expect(notes(game)).toEqual([m.desk_round_majority()]);
    expect(notes(game.answer('A2'))).toEqual([m.desk_round_rival({ who: 'A2', n: 6, rival: 'P3' })]);
  });

  test.each([[{}], [UNCOACHED]])('who keeps asking again is told that this stalls the battle, with %j', (told) => {
    const game = battle('P1', told).by('P1', prepare(1)).by('P1', prepare(4));
    expect(notes(game)).toEqual([m.desk_red_holds()]);
    expect(notes(game.by('P1', prepare(7)))).toEqual([m.desk_round_hasty()]);
    expect(notes(game.answer('A1'))).not.toContain(m.desk_round_hasty());
  });

  test.each([[{}], [UNCOACHED]])('who is refused three times in a row is told of the duel, with %j', (told) => {
    const game = battle('P1', told);
    const outbid = (n) =>
      game
        .by('P2', prepare(n + 1))
        .wait()
        .by('P1', prepare(n))
        .answer('A2');
    const rival = (n) => [m.desk_round_rival({ who: 'A2', n, rival: 'P2' })];
    expect([1, 4, 7].map((n) => notes(outbid(n)))).toEqual([rival(2), rival(5), [m.desk_round_duel()]]);
    expect(notes(game.by('P1', prepare(10)))).toEqual([m.desk_red_holds()]);
  });

  test('is not told to back off for long, however many rounds they have begun', () => {
    const game = battle('P3').by('P1', prepare(100)).wait();
    for (let n = 3; n < 100; n += 3) game.by('P3', prepare(n));
    expect(retryCountdown(agenda(game.answer('A1', 'A2'))) - game.now).toBe(20_000);
  });

  test('sees which report came after the proposal', () => {
    const game = chosen(battle('P2')).by('P2', prepare(2)).answer('A1', 'A3');
    game.by('P2', accept(2, '06:00', ['A3'])).answer('A2');
    const titles = ['A1', 'A2'].map((from) => cardsOf(agenda(game), from, {}).at(-1).title);
    expect([titles, notes(game)]).toEqual([['promise #2', 'promise #2 (late)'], [m.desk_round_late({ who: 'A2' })]]);
  });

  test('is told who gave the order', () => {
    const after = (who) => notes(battle('P1').by(who, { type: 'order', value: '06:00' }));
    expect(after('A1')).toContain(m.order_other_attack({ who: 'A1', value: '06:00' }));
    expect(after('P1')).toContain(m.order_standing_attack({ value: '06:00' }));
  });

  test('is not led on to the attack by announcing a guess', () => {
    const game = promised(battle('P1')).by('P1', accept(1, '06:00'));
    game.by('P1', { type: 'announce', to: ['P2'], value: '06:00' });
    expect(stepToOpen(agenda(game), false)).toBe('announce');
  });

  test('who proposed under an old number is led to the newer one once it has its promises', () => {
    const game = promised(battle('P1')).by('P1', prepare(4)).wait().by('P1', accept(1, '06:00')).answer('A1', 'A2');
    expect(agenda(game).due.step).toBe('propose');
  });

  test.each([
    ['promises', (game) => game.by('P1', prepare(1))],
    ['acceptances', (game) => promised(game).by('P1', accept(1, '06:00'))],
  ])('learns only from a coach that a majority of %s is in hand', (_, begin) => {
    function said(told, ...earlier) {
      const game = begin(battle('P1', told))
        .answer(...earlier)
        .answer('A2');
      return [agenda(game).due, agenda(game, { isTimedOut: true }).due, retryCountdown(agenda(game)), notes(game)];
    }
    expect(said(UNCOACHED, 'A1')).toEqual(said(UNCOACHED));
    expect(said({}, 'A1')).not.toEqual(said({}));
    expect(said(UNCOACHED)[0].words).toContain('from A2');
  });

  test('is told no step in a replay, or in an exam that is no battle', () => {
    expect(agenda(battle('P1'), { isReplay: true }).due).toBeUndefined();
    expect(agenda(paxos('P1', { level: 'exam' })).due).toBeUndefined();
  });

  test.each([
    [{}, 'old'],
    [UNCOACHED, undefined],
  ])('keeps a current promise in sight when a stale one and its copy follow, with %j', (told, look) => {
    const game = battle('P1', told)
      .by('P1', prepare(1, ['A1']))
      .wait()
      .reply('A1')
      .copy();
    for (const { letter, copy } of [...game.state.messengers.values()])
      game.by('host', { type: 'delay', letter, copy, by: 5000 });
    game.by('P1', prepare(4)).answer('A1').wait(60_000);
    expect(cardsOf(agenda(game), 'A1', {}).map((card) => [card.title, card.look])).toEqual([
      ['promise #1 again', look],
      ['promise #1', look],
      ['promise #4', undefined],
    ]);
  });
});

describe('the opening notes', () => {
  test.each(['P1', 'A2'])('tell %s the goal, and what the red army can do', (seat) => {
    expect(notes(battle(seat)).slice(0, 2)).toEqual([m.desk_goal(), m.desk_red_reads()]);
  });

  test('say what has changed, and outlast a quick letter and a quick reply', () => {
    const game = battle('A2', UNCOACHED).by('P1', prepare(1)).wait();
    const news = [m.desk_uncoached(), m.desk_red_varies()];
    expect([notes(game), notes(game.reply('A2'), true), notes(game)]).toEqual([[news[0]], news, [news[1]]]);
  });
});

describe('a general', () => {
  test('weighs a letter against the notebook, and is told what a refusal protected', () => {
    const game = lateProposal(battle('A2'));
    expect(stepFor(agenda(game), letterOf(game)).words).toBe('You promised #2. Will you accept 06:00 under #1?');
    expect(notes(game.reply('A2'))).toContain(m.desk_kept_out({ promised: 2, value: '06:00' }));
  });

  test('reads beside the next letter that praise is for the last one, and none once they have written', () => {
    const game = lateProposal(battle('A2')).reply('A2').by('P1', prepare(4)).wait();
    const why = m.desk_kept_out({ promised: 2, value: '06:00' });
    const praiseAt = (current) =>
      notesFor(agenda(game), { letter: letterOf(game), progress: { current }, praise: '' }).filter((one) =>
        one.includes(why),
      );
    expect([praiseAt('write'), praiseAt('reply')]).toEqual([[m.right_last_reply({ why })], []]);
  });

  test('is told what a report protected, but not after hiding it or without a coach', () => {
    const asked = (told = {}) => chosen(battle('A2', told)).by('P2', prepare(2)).wait();
    expect(notes(asked().reply('A2'))).toContain(m.desk_kept_report({ who: 'P2', value: '06:00' }));
    const hiding = asked();
    const reply = { kind: 'promise', accepted: null };
    hiding.by('A2', { type: 'answer', re: letterOf(hiding).id, entry: { promised: 2 }, reply });
    for (const game of [hiding, asked(UNCOACHED).reply('A2')]) expect(notes(game)).toEqual([m.desk_red_holds()]);
  });

  test('without a coach is told what to wait for, and is not invited to end the battle', () => {
    expect(agenda(chosen(battle('A2', UNCOACHED)))).toMatchObject({
      idle: { words: m.desk_await_announcement() },
      offersDawn: false,
    });
  });
});
