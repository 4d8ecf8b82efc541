/** `bad-request` names the field that is wrong, and not only the object around it. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { FIRST_FAULT, requestSchemas } from '#shared/wire/schemas.ts';

const REQUESTS = requestSchemas(PROTOCOLS);
const id = 'a-command-id';
const token = 't'.repeat(32);

const marks = (...given) => given.map((mark, i) => ({ record: `r${i + 1}`, mark }));
const upload = (fields) => ['uploads', { command: { type: 'add', title: 'Quiz', ...fields } }];
const teach = (command) => ['teach', { id, command }];
const assign = (task) => teach({ type: 'assign', task, title: null, until: null });
const arrange = (command) => ['arrange', { id, command }];
const open = (settings, change) => ['open', { name: 'Ada', settings: { ...settings, ...change } }];

const PAXOS = defaultSettings(paxos.outline);
const COMMIT = defaultSettings(twoPhaseCommit.outline);
const LESSON = lessonRoomSettings(paxos, oneOfficer, true);
const DATE = { section: null, at: 0, day: '2027-01-01' };
const END = { kind: 'end', minutes: 1, id: 'x' };
const MEETING = { topic: null, protocol: 'paxos', steps: [END], dates: [DATE] };

test.each([
  ['command.marks.1.mark', ...upload({ marks: marks(80, 105) })],
  ['command.marks.2.mark', ...upload({ marks: marks(80, 'excused', 105), bonus: 'cap' })],
  ['command.marks.0.mark', 'uploads', { command: { type: 'update', column: 'upload_1', marks: marks(105) } }],
  ['command.marks.1.record', ...upload({ marks: [...marks(1), ...marks(2)] })],
  ['scope.meeting', 'marks', { scope: { meeting: 0 } }],
  ['scope.assignment', 'marks', { scope: { assignment: '1' } }],
  ['scope.week', 'marks', { scope: { meeting: 1, week: 1 } }],
  ['students', 'roster', { only: true }],
  ['names', 'roster', { only: true, students: [], names: [] }],
  [
    'command.sections',
    'team',
    { command: { type: 'invite', token, name: 'Bo', role: 'co-instructor', sections: ['A'] } },
  ],
  ['command.answer.1', ...arrange({ type: 'reply', question: 0, answer: ['A1', 'B2'] })],
  ['command.command.type', ...arrange({ type: 'stopped', command: {} })],
  ['command.dates.0.day', ...teach({ type: 'set-dates', dates: [{ meeting: 1, ...DATE }] })],
  [
    'command.material.meetings.0.dates.0.day',
    ...teach({ type: 'add-material', material: { lessons: [], meetings: [MEETING], homework: [] } }),
  ],
  ['command.steps.1.id', ...teach({ type: 'set-steps', steps: [END, END] })],
  ['command.assignment', ...teach({ type: 'correct-key', question: 0, key: 'a', assignment: 0 })],
  ['command.meeting', ...teach({ type: 'correct-key', question: 0, key: 'a', meeting: 0 })],
  ['command.task.puzzles.0', ...assign({ kind: 'puzzles', puzzles: ['none'] })],
  ['command.task.items', ...assign({ kind: 'course', items: [], concepts: [] })],
  ['settings.lesson.id', ...open(LESSON, { lesson: { id: 7 } })],
  ['settings.lesson.armies', ...open(LESSON, { lesson: { ...LESSON.lesson, armies: 99 } })],
  ['settings.lesson.routine', ...open(LESSON, { lesson: { ...LESSON.lesson, routine: 'none' } })],
  ['settings.scene.officers.0', ...open(LESSON, { scene: { ...LESSON.scene, officers: ['P9'] } })],
  ['settings.stage.A9', ...open(PAXOS, { stage: { A9: {} } })],
  ['settings.campaign', ...open(LESSON, { campaign: true })],
  ['settings.battle', ...open(PAXOS, { battle: true, mission: 1 })],
  ['settings.story', ...open(PAXOS, { story: 'crossing' })],
  ['settings.scene', ...open(COMMIT, { scene: {} })],
])('the refusal names %s in a request "%s" (%#)', (at, name, request) => {
  const { issues } = v.safeParse(REQUESTS[name], request, FIRST_FAULT);
  expect(v.getDotPath(issues[0])).toBe(at);
});
