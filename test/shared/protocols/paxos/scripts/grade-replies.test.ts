import { describe, expect, test } from 'vitest';
import { gradeAnswers } from '#shared/protocols/paxos/lessons/scripts/grade-replies.ts';
import type { FixedQuestion } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { LessonAnswer } from '#shared/engine/room/events.ts';
import { playLesson } from '../../../../support/lesson-play.ts';

const { play } = playLesson(oneOfficer, 7);
const record = { header: play.header, events: play.events };
const seqOf = (holds: (event: (typeof play.events)[number]) => boolean): number =>
  play.events.find(holds)?.seq ?? expect.fail('no such event');
const letters = new Map(
  play.events.flatMap((event) => {
    const letter = event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
    return letter === null ? [] : [[letter.id, letter] as const];
  }),
);
const arrives = (kind: string, to: string): number =>
  seqOf((event) => {
    const letter = event.type === 'delivered' ? letters.get(event.letter) : undefined;
    return letter?.kind === kind && letter.to === to;
  });
const lastSeq = play.events.at(-1)?.seq ?? 0;

const ask = (question: FixedQuestion['ask']): readonly FixedQuestion[] => [
  { at: { type: 'delivered', kind: 'promise', to: 'P1' }, ask: question },
];
const reply = (answer: LessonAnswer['answer'], seq: number): readonly LessonAnswer[] => [{ question: 0, answer, seq }];

describe('an answer to a question of a lesson', () => {
  const promised = arrives('promise', 'P1');

  test('is graded against what was true when it was given', () => {
    expect(gradeAnswers(record, 'P1', ask('chosen'), reply(false, promised))).toEqual(['right']);
    expect(gradeAnswers(record, 'P1', ask('chosen'), reply(true, promised))).toEqual(['wrong']);
    expect(gradeAnswers(record, 'P1', ask('chosen'), reply(true, lastSeq))).toEqual(['right']);
    expect(gradeAnswers(record, 'P1', ask('you-know'), reply(true, lastSeq))).toEqual(['right']);
    expect(gradeAnswers(record, 'P1', ask('open'), reply(true, promised))).toEqual(['right']);
  });

  test('to “who knows it?” is right only if it names exactly those seats', () => {
    expect(gradeAnswers(record, 'P1', ask('known'), reply([], promised))).toEqual(['right']);
    expect(gradeAnswers(record, 'P1', ask('known'), reply(['P1'], promised))).toEqual(['wrong']);
    expect(gradeAnswers(record, 'P1', ask('known'), reply(true, promised))).toEqual(['wrong']);
  });

  test('is not graded if the question had not yet come up for that seat', () => {
    expect(gradeAnswers(record, 'P1', ask('chosen'), reply(false, promised - 1))).toEqual([null]);
    expect(gradeAnswers(record, 'A2', ask('chosen'), reply(true, lastSeq))).toEqual([null]);
    expect(gradeAnswers(record, 'red', ask('chosen'), reply(true, lastSeq))).toEqual([null]);
    const twice: FixedQuestion = { at: { type: 'delivered', kind: 'promise', to: 'P1', times: 2 }, ask: 'chosen' };
    expect(gradeAnswers(record, 'P1', [twice], reply(false, promised))).toEqual([null]);
  });

  test('is not graded if it is missing or its question does not exist', () => {
    expect(gradeAnswers(record, 'P1', ask('chosen'), [])).toEqual([null]);
    expect(gradeAnswers(record, 'P1', ask('chosen'), [{ question: 4, answer: true, seq: lastSeq }])).toEqual([null]);
  });
});
