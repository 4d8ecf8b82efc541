/** A `discuss` step that names a concept. */
import { describe, expect, test } from 'vitest';
import { digestOf } from '#shared/class/base/digest.ts';
import { writeAgendaFile } from '#shared/class/material/agenda-file.ts';
import { readAgendaFile } from '#shared/class/material/read-agenda-file.ts';
import { decideClass, evolveClass, NO_CLASS } from '#shared/class/whole/class.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { questionOnConcept } from '#shared/class/meetings/discussion/concept-question.ts';
import { currentDiscussion } from '#shared/class/meetings/discussion/open-discussion.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { allConcepts, conceptOfMisconception, conceptsOf } from '#shared/learning/questions/concepts.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { CLASS_DEFAULTS } from '../../../support/class-state.ts';

const PROTOCOLS = ALL_PROTOCOLS.filter(isTeachable);
const [COMMIT_CONCEPT] = conceptsOf(twoPhaseCommit.outline);
const TO_COMMIT = { type: 'settle', settings: { ...CLASS_DEFAULTS, room: defaultSettings(twoPhaseCommit.outline) } };
const ARRIVE = { id: 'a', kind: 'arrive', minutes: 1 };
const END = { id: 'e', kind: 'end', minutes: 1 };
const PLAIN = { id: 'd', kind: 'discuss', minutes: 5 };
const planOn = (concept) => [ARRIVE, { ...PLAIN, concept }, END];

const evolve = (state, event) => evolveClass(PROTOCOLS, state, event);

function given(steps = planOn('choosing')) {
  const opened = { type: 'opened', code: 'CLASS1', link: 'l', passphrase: 'p', settings: CLASS_DEFAULTS };
  return [opened, { type: 'planned', steps }, { type: 'arrived', student: 's1', token: 't' }].reduce(evolve, NO_CLASS);
}

const decided = (state, command) =>
  decideClass(PROTOCOLS, state, command, { fresh: [], playing: new Set(), now: 5000 });

function after(state, command) {
  const decision = decided(state, command);
  return decision.ok ? decision.events.reduce(evolve, state) : expect.fail(decision.code);
}

const walk = (state, ...path) => path.reduce((now, to) => after(now, { type: 'go', from: now.agenda.at, to }), state);
const questionIn = (state) => currentDiscussion(state)?.question;
const withVote = (state) =>
  evolve(state, { type: 'discussion-voted', student: 's1', option: questionIn(state).options[0].id });

describe('a discussion of a concept', () => {
  test('opens a question on it as the class enters the step, although no game has been played', () => {
    expect(currentDiscussion(walk(given(), 1))).toMatchObject({
      stage: 'first-vote',
      origin: null,
      question: { concept: 'choosing' },
    });
  });

  test.each(allConcepts(PROTOCOLS))('on %s has a wrong option that a misconception about it leads to', (concept) => {
    for (const ownerTokenHash of ['one', 'two', 'three']) {
      const { explanation, options } = questionOnConcept(PROTOCOLS, { ...given(), ownerTokenHash }, concept);
      const concepts = Object.values(explanation.misconceptions).map((one) => conceptOfMisconception(PROTOCOLS, one));
      expect(concepts).toContain(concept);
      expect(options.length).toBeLessThanOrEqual(6);
    }
  });

  test('on picking the time always has a reported time to adopt, among three generals', () => {
    for (let link = 0; link < 20; link += 1) {
      const { key, position } = questionOnConcept(PROTOCOLS, { ...given(), ownerTokenHash: `${link}` }, 'choosing');
      expect({ key, armies: position.armies }).toEqual({ key: expect.stringMatching(/\d\d:\d\d/), armies: 3 });
    }
  });

  test('keeps its question when the class goes on and returns, or goes back to the start', () => {
    const open = walk(given(), 1);
    expect(questionIn(walk(open, 0, 1))).toEqual(questionIn(open));
    expect(walk(withVote(open), 2, 1, 0, 1).discussions).toEqual(withVote(open).discussions);
  });

  test('has another question in each sitting', () => {
    let state = given(planOn('majorities'));
    for (let from = 1; from <= 4; from += 1) {
      state = after(walk(state, 1), { type: 'next-meeting', from });
      state = after(state, { type: 'set-steps', steps: planOn('majorities') });
    }
    expect(new Set(state.discussions.map(({ question }) => digestOf(question))).size).toBe(4);
  });

  test('follows a change of its concept until somebody has voted', () => {
    const open = walk(given(), 1);
    const edit = { type: 'set-steps', steps: planOn('promising') };
    expect(questionIn(after(open, edit)).concept).toBe('promising');
    expect(questionIn(after(withVote(open), edit))).toEqual(questionIn(open));
    expect(questionIn(after(after(open, edit), { ...edit, steps: planOn('choosing') }))).toEqual(questionIn(open));
  });

  test('waits for the instructor if it is the first step', () => {
    const prepared = after(given(), { type: 'set-steps', steps: planOn('choosing').slice(1) });
    expect(prepared.discussions).toEqual([]);
    expect(questionIn(after(prepared, { type: 'open-moment' })).concept).toBe('choosing');
  });

  test('is left out of the agenda that is suggested for the next meeting', () => {
    expect(after(given(), { type: 'next-meeting', from: 1 }).agenda.steps).toEqual([ARRIVE, END]);
  });

  test.each([
    { type: 'set-steps', steps: planOn(COMMIT_CONCEPT) },
    { type: 'set-steps', steps: planOn('choosing'), protocol: 'two-phase-commit' },
    { type: 'add-meeting', id: 'next', topic: null, protocol: 'raft', steps: planOn('choosing') },
    TO_COMMIT,
  ])('is refused in a meeting on another protocol, by $type', (command) => {
    expect(decided(given(), command)).toMatchObject({ ok: false, code: 'other-concept' });
  });

  test('is kept in a plan file, which says at which step a concept belongs to another protocol', () => {
    const reread = (protocol) =>
      readAgendaFile(PROTOCOLS, Buffer.from(writeAgendaFile({ protocol, steps: planOn('choosing'), lessons: [] })));
    expect(reread('paxos').agenda.steps[1]).toEqual({ kind: 'discuss', minutes: 5, concept: 'choosing' });
    expect(reread('raft').fault).toMatchObject({ code: 'other-concept', path: [1] });
  });
});
