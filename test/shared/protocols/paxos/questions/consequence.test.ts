/** What a wrong answer leads to, over every form of question. Each game is read back and judged afresh. */
import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { consequenceOf } from '#shared/protocols/paxos/questions/consequence/consequence.ts';
import { wrongAnswerOf } from '#shared/protocols/paxos/questions/consequence/wrong-answer.ts';
import { generateQuestion, questionForPlayer } from '#shared/protocols/paxos/questions/generate.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { AnyGame, headerOf } from '../../../../support/any-game.ts';
import { contentOf } from '../../../learning/questions/replay-witness.ts';

const generated = (version, count) =>
  CONCEPTS.flatMap((concept) => seedsFrom(1, count).map((seed) => generateQuestion(concept, String(seed), version)));

function search(wrong) {
  const steps = consequenceOf(wrong);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

/** Every wrong option of this kind, with its game. */
function casesOf(questions, kind) {
  return questions.flatMap((question) =>
    question.options.flatMap((option) => {
      const wrong = wrongAnswerOf(question, option.id);
      if (wrong?.kind !== kind) return [];
      const found = search(wrong);
      const name = `${question.prompt.form} ${question.explanation.misconceptions[option.id]}`;
      return [{ name, question, option, wrong, found, verdict: found && judgeRecord(found.record) }];
    }),
  );
}

/** The letters that a seat sends and receives in these events, and the last thing that it writes. */
function seenBy(seat, events) {
  const sent = events.flatMap((event) => (event.type === 'sent' ? event.letter : (event.reply ?? [])));
  const letters = events.flatMap((event) => {
    const letter =
      event.type === 'delivered' ? sent.find(({ id }) => id === event.letter) : (event.letter ?? event.reply);
    return letter && (event.type === 'delivered' ? letter.to : letter.from) === seat ? [contentOf(letter)] : [];
  });
  const notebook = events.findLast(({ type, by }) => type === 'answered' && by === seat)?.notebook;
  return { letters, notebook: notebook ?? { promised: 0, accepted: null } };
}

function isSubsequence(some, all) {
  let next = 0;
  for (const one of all) if (one === some[next]) next += 1;
  return next === some.length;
}

const share = (cases, holds) => cases.filter(holds).length / cases.length;
const namesOf = (cases) => [...new Set(cases.map(({ name }) => name))].sort();

const NEW = generated(2, 400);
const unsafe = casesOf(NEW, 'unsafe');
const harms = unsafe.filter(({ found }) => found !== null);

describe('an unsafe answer', () => {
  test('is offered by every form that asks for a move', () => {
    expect(new Set(unsafe.map(({ question }) => question.prompt.form))).toEqual(
      new Set([
        'answer-prepare',
        'answer-accept',
        'notebook-after-accept',
        'notebook-before-promise',
        'report',
        'promises-needed',
        'allowed-times',
        'retry',
      ]),
    );
  });

  test('gets a game at least 99% of the time, and 98% of the games fit in four rows', () => {
    expect(share(unsafe, ({ found }) => found !== null)).toBeGreaterThanOrEqual(0.99);
    expect(share(harms, ({ found }) => found.table.length <= 4)).toBeGreaterThanOrEqual(0.98);
  });

  test('is the game’s first mistake, and any other follows from it', () => {
    const otherwise = harms.filter(({ question, found, verdict }) => {
      const isOwn = ({ by, seq, root }) =>
        by === question.position.seat && seq >= found.seq && (seq === found.seq || !root);
      return verdict.violations[0]?.seq !== found.seq || !verdict.violations.every(isOwn);
    });
    expect(namesOf(otherwise)).toEqual([]);
  });

  test('gets two times chosen, or sends an army to attack alone, as its sentence says', () => {
    for (const { name, found, verdict } of harms) {
      const { outcome } = found;
      if (outcome.kind === 'alone') {
        const attacks = verdict.battle.armies.map(({ value }) => value);
        expect(attacks, name).toEqual(expect.arrayContaining([outcome.fooled.value, outcome.chosen.value]));
        expect(verdict.chosen.map(({ value }) => value)).not.toContain(outcome.fooled.value);
      } else {
        expect(verdict.chosen, name).toEqual(expect.arrayContaining([outcome.first, outcome.second]));
        expect(outcome.first.value).not.toBe(outcome.second.value);
      }
    }
  });

  test('is told that a time was already chosen only if it was', () => {
    const told = harms.filter(({ found }) => ['proposal', 'no-majority', 'false-report'].includes(found.outcome.cause));
    const early = told.filter(({ found: { record, seq, outcome } }) => {
      const { chosen } = judgeRecord({ ...record, events: record.events.slice(0, seq - 1) });
      return !chosen.some(({ n }) => n === outcome.first.n);
    });
    expect([told.length > 100, namesOf(early)]).toEqual([true, []]);
  });

  test('is made with the letters and the notebook that the question showed', () => {
    for (const { name, question, found } of harms) {
      const { seat, letters, notebook } = question.position;
      const seen = seenBy(seat, found.record.events.slice(0, found.seq - 1));
      expect(isSubsequence(letters.map(contentOf), seen.letters), name).toBe(true);
      if (notebook !== null) expect(seen.notebook, name).toEqual(notebook);
    }
  });

  test('is marked once on the table', () => {
    const marked = ({ found }) => found.table.filter(({ mark }) => mark === 'answer').length;
    expect(namesOf(harms.filter((one) => marked(one) !== 1))).toEqual([]);
  });

  test('has a game that opens as a replay', () => {
    for (const { found } of new Map(harms.map((one) => [one.name, one])).values()) {
      expect(readRecord(writeRecord(found.record))).toMatchObject({ ok: true });
    }
  });
});

describe('a false claim', () => {
  const claims = casesOf(NEW, 'claim');

  test('gets a game that breaks no rule, and has the question’s letters', () => {
    expect(namesOf(claims.filter(({ found }) => found === null))).toEqual([]);
    for (const { name, question, found, verdict } of claims) {
      const { seat, letters } = question.position;
      expect(verdict.violations, name).toEqual([]);
      expect(isSubsequence(letters.map(contentOf), seenBy(seat, found.record.events).letters), name).toBe(true);
    }
  });

  test('that a time is chosen, or isn’t, is false in that game', () => {
    const about = claims.filter(({ wrong }) => wrong.claim.about === 'chosen');
    const upheld = about.filter(({ wrong: { claim }, verdict }) => {
      return verdict.chosen.some(({ value }) => value === (claim.value ?? value)) === claim.holds;
    });
    expect([about.length > 50, namesOf(upheld)]).toEqual([true, []]);
  });

  test('about the student’s own game gets no game that breaks a rule', () => {
    const views = seedsFrom(1, 60).flatMap((seed) => [
      ...new AnyGame(headerOf('paxos', seed, { capture: 0.2, copy: 0.1 })).play(4000).views.values(),
    ]);
    const asked = views.flatMap((view) => ['is-chosen', 'is-open'].map((topic) => questionForPlayer(topic, '1', view)));
    const found = casesOf(asked, 'claim').filter(({ verdict }) => verdict !== null);
    expect(found.length).toBeGreaterThan(0);
    expect(found.flatMap(({ verdict }) => verdict.violations)).toEqual([]);
  });
});

test('the key has no consequence', () => {
  expect(NEW.filter((question) => wrongAnswerOf(question, question.key) !== null)).toEqual([]);
});

describe('version 1', () => {
  const old = generated(1, 600);
  const offersPaper = ({ explanation }) =>
    Object.values(explanation.misconceptions).includes('accepting-keeps-promise');

  test('is alone in offering the answer of “Paxos Made Simple” as a wrong one, and shows no harm for it', () => {
    expect(NEW.filter(offersPaper)).toEqual([]);
    const answers = old.filter(offersPaper).map((question) => {
      const { options, explanation } = question;
      const paper = options.find(({ id }) => explanation.misconceptions[id] === 'accepting-keeps-promise');
      return wrongAnswerOf(question, paper.id);
    });
    expect(new Set(answers)).toEqual(new Set([null]));
  });

  test('gets no game for proposing on too few promises under #1, where nothing can have been chosen', () => {
    const first = old.filter(({ prompt }) => prompt.form === 'promises-needed' && prompt.n === 1);
    expect(new Set(casesOf(first, 'unsafe').map(({ found }) => found))).toEqual(new Set([null]));
  });
});
