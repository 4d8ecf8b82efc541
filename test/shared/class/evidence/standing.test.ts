/** Where a student stands on a concept, and what that makes of a class. */
import { describe, expect, test } from 'vitest';
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { carriedAfter, conceptsNeedingWork, needsPractice, standingsOf } from '#shared/class/evidence/standing.ts';
import { trailsOf } from '#shared/engine/replay/letter-trails.ts';
import { ALL_PROTOCOLS as PROTOCOLS } from '#shared/protocols/registry.ts';

/**
 * Upper case is an answer and lower case a move: right, wrong or helped. "." is a routine move, "-" a blank, and "!" a move
 * that broke agreement.
 */
function attempts(codes, concept = 'knowing') {
  return [...codes].map((code, i) => ({
    concept,
    right: 'Rrh.'.includes(code),
    helped: code === 'h',
    ...(code === '.' && { routine: true }),
    ...(code === '!' && { harmful: true }),
    ...(code === 'W' && { misconception: 'silence-means-no' }),
    source: 'RW-'.includes(code)
      ? { kind: 'question', option: code === '-' ? null : `option-${i}` }
      : { kind: 'move', command: { type: 'order' } },
  }));
}

const stage = (codes, mastered = []) => ({ evidence: attempts(codes), mastered });
const standingAfter = (...stages) => standingsOf(PROTOCOLS, stages).knowing?.standing ?? 'not-met';

test.each([
  ['nothing', '', 'not-met'],
  ['only a question that was left blank', '-', 'not-met'],
  ['only routine moves', '....', 'too-little'],
  ['one right answer', 'R', 'too-little'],
  ['one wrong answer', 'W', 'too-little'],
  ['one miss in three', 'rWR', 'too-little'],
  ['two right attempts', 'rR', 'understood'],
  ['one slip in seventeen', 'rrrrrrrrrrrrrrrrw', 'understood'],
  ['two slips in six', 'rrrrwW', 'understood'],
  ['two misses in five', 'rrrwW', 'needs-work'],
  ['two moves after a hint', 'hh', 'needs-work'],
  ['two misses among routine moves', '......ww', 'needs-work'],
  ['misses, and then three right answers in a row', 'wwWWRRR', 'understood'],
  ['misses, and then three right moves', 'wwWWrrr', 'needs-work'],
  ['a run of right answers that a wrong move breaks', 'WWRRwR', 'needs-work'],
])('a student with %s', (_, codes, expected) => {
  expect(standingAfter(stage(codes))).toBe(expected);
});

test('mastering a concept in homework wipes out earlier misses, but not later ones', () => {
  const mastered = [stage('wwWW'), stage('WRR', ['knowing'])];
  expect(standingsOf(PROTOCOLS, mastered).knowing).toMatchObject({
    standing: 'understood',
    mastered: true,
    right: 2,
    missed: 5,
  });
  expect(standingAfter(stage('wwWW'), stage('', ['knowing']))).toBe('understood');
  expect(standingAfter(...mastered, stage('WW'))).toBe('needs-work');
});

describe('pressing one button', () => {
  const reply = (kind, routine) => ({
    routine,
    source: { kind: 'move', command: { type: 'answer', reply: { kind } } },
  });
  const option = (id) => ({ source: { kind: 'question', option: id } });
  const proposal = (accepted) => ({
    source: { kind: 'move', command: { type: 'accept' }, held: { letters: [{ kind: 'promise', accepted }] } },
  });

  test.each([
    ['promising', 'only promises', [reply('promise'), reply('promise'), option('promise-4-nothing')], 'too-little'],
    ['promising', 'only refusals', [reply('reject'), option('reject-4-nothing')], 'too-little'],
    ['promising', 'a promise and a refusal', [reply('promise'), option('reject-4-nothing')], 'understood'],
    [
      'promising',
      'refusals and a routine promise',
      [reply('reject'), reply('reject'), reply('promise', true)],
      'understood',
    ],
    [
      'promising',
      'refusals and a stored acceptance',
      [reply('reject'), reply('reject'), reply('accepted')],
      'too-little',
    ],
    [
      'accepting',
      'only acceptances',
      [reply('accepted'), reply('accepted'), option('notebook-4-4-06:00')],
      'too-little',
    ],
    ['accepting', 'an acceptance and a refusal', [option('accepted-4-4-06:00'), reply('reject')], 'understood'],
    ['choosing', 'only free choices', [proposal(null), option('any-time')], 'too-little'],
    ['choosing', 'an adopted time', [proposal({ n: 1, value: '06:00' }), option('any-time')], 'understood'],
    ['knowing', 'only “I can’t tell”', [option('unknown'), option('unknown')], 'too-little'],
    ['voting', 'only yes', [option('verdict-yes'), option('verdict-yes')], 'too-little'],
    ['voting', 'a yes and a no', [option('verdict-yes'), option('verdict-no')], 'understood'],
  ])('on %s, the standing after %s, all right', (concept, _, given, expected) => {
    const evidence = given.map((one) => ({ concept, right: true, helped: false, ...one }));
    expect(standingsOf(PROTOCOLS, [{ evidence }])[concept].standing).toBe(expected);
  });
});

describe('in a later week', () => {
  function inLastOf(...weeks) {
    const carried = weeks.slice(0, -1).reduce((open, stages, i) => carriedAfter(stages, open, i + 1), {});
    return standingsOf(PROTOCOLS, weeks.at(-1), carried).knowing;
  }

  test.each([
    ['a need that wasn’t tried again stays', ['WW', '', ''], { standing: 'needs-work', since: 1, untried: true }],
    ['a need stays after one more miss', ['WW', 'W'], { standing: 'needs-work', missed: 3, since: 1 }],
    ['a need stays after one right answer', ['WW', 'R'], { standing: 'needs-work', right: 1 }],
    ['one miss in each of two weeks is a need', ['RR', 'W', 'W'], { standing: 'needs-work', since: 2 }],
    ['three right answers clear a need, even a week apart', ['WW', 'R', 'R', 'R'], { standing: 'understood' }],
    ['a cleared need is forgotten', ['WW', 'RRR', 'W'], { standing: 'too-little', missed: 1 }],
  ])('%s', (_, weeks, expected) => {
    expect(inLastOf(...weeks.map((codes) => [stage(codes)]))).toMatchObject(expected);
  });

  test('a single miss isn’t mentioned unless the concept comes up, and a mastered need is gone', () => {
    expect(inLastOf([stage('W')], [])).toBeUndefined();
    expect(inLastOf([stage('WW'), stage('', ['knowing'])], [])).toBeUndefined();
  });

  test('work that is on a shelf carries the same needs', () => {
    const evidence = attempts('r.-WwR');
    expect(carriedAfter([{ evidence: [], trails: trailsOf(evidence) }], {}, 1)).toEqual(
      carriedAfter([{ evidence }], {}, 1),
    );
  });
});

test('practice is for those who need work, have a miss to make up for, or have shown nothing', () => {
  const isProposed = (codes) => needsPractice(standingsOf(PROTOCOLS, [stage(codes)]).knowing);
  expect(['', '.', 'W', 'RW', 'rWW'].map(isProposed)).toEqual([true, true, true, true, true]);
  expect(['R', 'RR', 'RRRW'].map(isProposed)).toEqual([false, false, false]);
});

const standingsFor = (own, carried) =>
  standingsOf(
    PROTOCOLS,
    [{ evidence: Object.entries(own).flatMap(([concept, codes]) => attempts(codes, concept)) }],
    carried,
  );
const needsOf = (...students) => classNeeds(PROTOCOLS, { ...students.map((own) => standingsFor(own)) });
const times = (length, own) => Array.from({ length }, () => own);

test('a student’s needs begin with the most missed, and leave out a single slip', () => {
  expect(conceptsNeedingWork(standingsFor({ chosen: 'WW', knowing: 'WWW', progress: 'W' }))).toEqual([
    'knowing',
    'chosen',
  ]);
});

test('a class’s needs begin with what the most students missed', () => {
  const once = { chosen: 'W', progress: 'W', majorities: 'W' };
  const needs = needsOf(once, ...times(3, { knowing: 'rrrW' }), ...times(2, { knowing: 'rrR' }), { reporting: 'ww' });
  expect(needs).toEqual([
    {
      concept: 'knowing',
      met: 5,
      needWork: 0,
      missedBy: ['1', '2', '3'],
      isHarmful: false,
      misconception: 'silence-means-no',
    },
    { concept: 'reporting', met: 1, needWork: 1, missedBy: ['6'], isHarmful: false, misconception: null },
  ]);
});

test('one mistake that broke agreement ranks above what a few students missed, but not above what most did', () => {
  const harmful = { reporting: 'rr!' };
  const concepts = (missed) =>
    needsOf(harmful, ...times(missed, { knowing: 'W' }), ...times(11 - missed, { knowing: 'R' })).map(
      (one) => one.concept,
    );
  expect(concepts(4)).toEqual(['reporting', 'knowing']);
  expect(concepts(9)).toEqual(['knowing', 'reporting']);
});

test('a need from a week on another protocol isn’t one to revisit', () => {
  const carried = carriedAfter([stage('WW')], {}, 1);
  const needs = (own) => classNeeds(PROTOCOLS, { r1: standingsFor(own, carried) }).map(({ concept }) => concept);
  expect(needs({ voting: 'R' })).toEqual([]);
  expect(needs({ chosen: 'R' })).toEqual(['knowing']);
});

test('a class has at most three needs', () => {
  expect(needsOf({ promising: 'ww', accepting: 'ww', choosing: 'ww', knowing: 'ww' })).toHaveLength(3);
});
