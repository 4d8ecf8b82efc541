/** Where a student stands on a concept, and what that makes of a class. */
import { describe, expect, test } from 'vitest';
import { proposedPractice } from '#client/class/homework/practice.ts';
import { answerEvidence } from '#shared/class/evidence/evidence.ts';
import { attemptsIn, attemptsOfTrails, withAttempts } from '#shared/class/evidence/first-attempts.ts';
import { conceptsNeedingWork, hasOpenMiss, needOf, standingsOf, withStage } from '#shared/class/evidence/standing.ts';
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { generateQuestion, versionedSeed } from '#shared/learning/questions/question.ts';
import { SIDES } from '#shared/protocols/paxos/questions/sides.ts';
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

const times = (length, own) => Array.from({ length }, () => own);
const stage = (codes, mastered = []) => ({ evidence: attempts(codes), mastered });

/** Each week is a list of stages. */
function standingsAfter(...weeks) {
  const stages = weeks.flatMap((own, i) =>
    own.map(({ evidence, mastered }) => ({
      week: i + 1,
      scope: { meeting: i + 1 },
      attempts: attemptsIn(PROTOCOLS, evidence),
      mastered,
    })),
  );
  const tallies = stages.reduce((before, one) => withStage(PROTOCOLS, before, one), {});
  return standingsOf(tallies, weeks.length);
}

const standingAfter = (...stages) => standingsAfter(stages).knowing?.standing ?? 'not-met';

test.each([
  ['nothing', '', 'not-met'],
  ['only a question that was left blank', '-', 'not-met'],
  ['only routine moves', '....', 'too-little'],
  ['one right answer', 'R', 'too-little'],
  ['one wrong answer', 'W', 'too-little'],
  ['one miss in three', 'rWR', 'too-little'],
  ['two right attempts', 'rR', 'understood'],
  ['one slip in seventeen', 'rrrrrrrrrrrrrrrrw', 'understood'],
  ['two slips that are far apart', 'rrwrrrW', 'understood'],
  ['two misses after a long run of right answers', 'RRRRRRRRRRRRRRRRRRRRWW', 'needs-work'],
  ['every other answer wrong', 'WRWR', 'needs-work'],
  ['two moves after a hint', 'hh', 'needs-work'],
  ['two misses among routine moves', '......w..w..', 'needs-work'],
  ['two misses, and then two right answers', 'WWRR', 'understood'],
  ['three misses, and then two right answers', 'WWWRR', 'needs-work'],
  ['many misses, and then three right answers in a row', 'wwWWWWWWWWRRR', 'understood'],
  ['wrong answers, and then three right moves', 'wwWWrrr', 'needs-work'],
  ['wrong moves, and then three right moves', 'wwwwrrr', 'understood'],
  ['a run of right answers that a wrong move breaks', 'WWWRRwR', 'needs-work'],
])('a student with %s', (_, codes, expected) => {
  expect(standingAfter(stage(codes))).toBe(expected);
});

test('mastering a concept in homework wipes out earlier misses, but not later ones', () => {
  const mastered = [stage('wwWW'), stage('WRR', ['knowing'])];
  expect(standingsAfter(mastered).knowing).toMatchObject({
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
    expect(standingsAfter([{ evidence }])[concept].standing).toBe(expected);
  });

  const accepts = (right, rule = right ? null : 'G3') => {
    const { source } = reply('accepted');
    return { concept: 'accepting', right, helped: false, source: { ...source, rule } };
  };
  const refuses = { concept: 'accepting', right: true, helped: false, ...reply('reject') };
  const accepting = (...evidence) => standingsAfter([{ evidence: evidence.flat() }]).accepting;

  test('a student who accepts everything is cleared only by right refusals', () => {
    const sofar = [...times(8, accepts(false)), ...times(5, accepts(true))];
    expect(accepting(sofar)).toMatchObject({ standing: 'needs-work', right: 5, missed: 8, rule: 'G3' });
    expect(accepting(sofar, refuses).standing).toBe('needs-work');
    expect(accepting(sofar, refuses, refuses).standing).toBe('understood');
  });

  test('two wrong moves on one side are slips, which one right move on that side makes up for', () => {
    const sofar = [...times(2, accepts(false)), accepts(true)];
    expect([accepting(sofar).standing, accepting(sofar, refuses).standing]).toEqual(['needs-work', 'understood']);
  });

  test('a student who rightly accepts, but keeps a wrong notebook, is cleared only by right acceptances', () => {
    const sofar = [...times(3, accepts(false, 'G9')), ...times(5, refuses)];
    expect(accepting(sofar).standing).toBe('needs-work');
    expect(accepting(sofar, accepts(true), accepts(true)).standing).toBe('understood');
  });

  test.each(['promising', 'accepting'])('a wrong answer on %s belongs to the key’s side', (concept) => {
    const sides = Array.from({ length: 60 }, (_, i) => versionedSeed(PROTOCOLS[0], `side ${i}`, 3)).flatMap((seed) => {
      const question = generateQuestion(PROTOCOLS, concept, seed);
      const right = SIDES.ofOption(concept, question.key);
      return question.options
        .filter(({ id }) => SIDES.ofOption(concept, id) !== null)
        .map(
          ({ id }) =>
            attemptsIn(PROTOCOLS, [answerEvidence(question, concept, seed, id)]).get(concept)[0].side === right,
        );
    });
    expect(new Set(sides)).toEqual(new Set([true]));
  });
});

describe('in a later week', () => {
  const inLastOf = (...weeks) => standingsAfter(...weeks.map((codes) => [stage(codes)])).knowing;

  test.each([
    ['a need that wasn’t tried again stays', ['WW', '', ''], { standing: 'needs-work', since: 1, untried: true }],
    ['a need stays after one more miss', ['WW', 'W'], { standing: 'needs-work', missed: 3, missedIn: { meeting: 2 } }],
    ['a need stays after one right answer', ['WW', 'R'], { standing: 'needs-work', missedIn: { meeting: 1 } }],
    ['one miss in each of two weeks is a need', ['RR', 'W', 'W'], { standing: 'needs-work', uncleared: 2 }],
    ['three right answers clear a need, even a week apart', ['WWW', 'R', 'RR'], { standing: 'understood' }],
    ['what was understood stays so without new work', ['RR', ''], { standing: 'understood', untried: true }],
    ['what was understood stays so after one miss', ['WW', 'RRR', 'W'], { standing: 'understood', uncleared: 1 }],
  ])('%s', (_, weeks, expected) => {
    expect(inLastOf(...weeks)).toMatchObject(expected);
  });

  test('a mistake that broke agreement is mentioned only in its own week', () => {
    expect([inLastOf('!').harmful, inLastOf('!', '').harmful]).toEqual([true, undefined]);
  });
});

test('a trail gives back the attempts that were written to it', () => {
  const ticket = attempts('RW', 'promising').map((one) => ({
    ...one,
    ticket: true,
    source: { ...one.source, option: 'reject-4' },
  }));
  const first = attempts('r.-Ww');
  const second = [...attempts('h!R'), ...ticket];
  const trails = [first, second].reduce((earlier, one) => withAttempts(earlier, attemptsIn(PROTOCOLS, one)), {});
  expect(attemptsOfTrails(trails)).toEqual(attemptsIn(PROTOCOLS, [...first, ...second]));
});

test('a student’s misconception is the commonest behind their uncleared misses', () => {
  const believing = (...ids) => ids.map((misconception) => ({ ...attempts('W')[0], misconception }));
  const evidence = [...believing('more-messengers', 'more-messengers', 'more-messengers'), ...attempts('RRR')];
  evidence.push(...believing('sent-is-received', 'sent-is-received', 'silence-means-no'));
  expect(standingsAfter([{ evidence }]).knowing.misconception).toBe('sent-is-received');
});

test('a miss is open unless the student has understood the concept and did no harm', () => {
  const isOpen = (codes) => hasOpenMiss(standingsAfter([stage(codes)]).knowing);
  expect(['W', 'RW', 'rWW', 'RR!'].map(isOpen)).toEqual([true, true, true, true]);
  expect(['', '.', 'R', 'RR', 'RRRW'].map(isOpen)).toEqual([false, false, false, false, false]);
});

const workOn = (own) => [{ evidence: Object.entries(own).flatMap(([concept, codes]) => attempts(codes, concept)) }];
const standingsFor = (...weeks) => standingsAfter(...weeks.map(workOn));
const needsOf = (...students) => classNeeds(PROTOCOLS, { ...students.map((own) => standingsFor(own)) });

test('a student’s needs begin with the most missed, and leave out a single slip', () => {
  expect(conceptsNeedingWork(standingsFor({ chosen: 'WW', knowing: 'WWW', progress: 'W' }))).toEqual([
    'knowing',
    'chosen',
  ]);
});

test('students rank by the concepts on which they need work, and then by their misses on those', () => {
  const ranked = [
    { chosen: 'W', knowing: 'W' },
    { chosen: 'WW' },
    { chosen: 'WWWWW' },
    { chosen: 'WW', knowing: 'WW' },
  ];
  const needs = ranked.map((own) => needOf(standingsFor(own)));
  expect(needs[0]).toBe(0);
  expect([...new Set(needs)].toSorted((a, b) => a - b)).toEqual(needs);
});

test('a student who has understood a concept isn’t among those who missed it', () => {
  expect(classNeeds(PROTOCOLS, { ana: standingsFor({ knowing: 'RRW' }, { knowing: 'R' }) })).toEqual([]);
});

test('a class’s needs begin with what the most students missed', () => {
  const once = { chosen: 'W', progress: 'W', majorities: 'W' };
  const needs = needsOf(once, ...times(3, { knowing: 'rW' }), ...times(2, { knowing: 'rrR' }), { reporting: 'ww' });
  expect(needs).toEqual([
    {
      concept: 'knowing',
      met: 5,
      needWork: 0,
      missedBy: ['1', '2', '3'],
      isHarmful: false,
      misconception: 'silence-means-no',
      believers: 3,
      rule: null,
    },
    {
      concept: 'reporting',
      met: 1,
      needWork: 1,
      missedBy: ['6'],
      isHarmful: false,
      misconception: null,
      believers: 0,
      rule: null,
    },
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
  const needs = (own) =>
    classNeeds(PROTOCOLS, { r1: standingsFor({ knowing: 'WW' }, own) }).map(({ concept }) => concept);
  expect(needs({ voting: 'R' })).toEqual([]);
  expect(needs({ chosen: 'R' })).toEqual(['knowing']);
});

test('practice covers every need, and goes to those who need work rather than to those with one miss', () => {
  const everyone = {
    ana: standingsFor({ promising: 'ww', accepting: 'ww', choosing: 'ww' }),
    mei: standingsFor({ knowing: 'ww', choosing: 'w' }),
  };
  const proposed = proposedPractice(PROTOCOLS, everyone).map(({ concept, records }) => [concept, records]);
  expect(Object.fromEntries(proposed)).toEqual({
    promising: ['ana'],
    accepting: ['ana'],
    choosing: ['ana'],
    knowing: ['mei'],
  });
});

test('a class has at most three needs', () => {
  expect(needsOf({ promising: 'ww', accepting: 'ww', choosing: 'ww', knowing: 'ww' })).toHaveLength(3);
});
