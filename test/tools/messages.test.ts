/** The catalogues: both languages complete, nothing unused, and a sentence for every id that the core can say. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { PUZZLES as PAXOS_PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { readMessages } from '../../tools/message-catalogue.ts';
import { DECISION_ACTS } from '#shared/protocols/paxos/lessons/lesson.ts';
import { MISCONCEPTIONS } from '#shared/protocols/paxos/questions/concepts.ts';
import { MISCONCEPTIONS as RAFT_MISCONCEPTIONS } from '#shared/protocols/raft/concepts.ts';
import { puzzles as commitPuzzles } from '#shared/protocols/two-phase-commit/puzzles/model.ts';
import { STEP_KINDS } from '#shared/class/meetings/steps/table.ts';
import type { RecordErrorCode } from '#shared/engine/game/record-error.ts';
import { HINT_SENTENCES } from '#shared/protocols/paxos/play/hint.ts';
import type { LessonFaultCode } from '#shared/learning/lessons/fault.ts';
import { CHOICES as RAFT_CHOICES } from '#shared/protocols/raft/design.ts';
import { PROGRESS_GOALS } from '#shared/protocols/raft/programs/calm.ts';
import { FAULTS as RAFT_FAULTS } from '#shared/protocols/raft/programs/faults.ts';
import { outline as raft } from '#shared/protocols/raft/outline.ts';
import { puzzles as raftPuzzles } from '#shared/protocols/raft/puzzles.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import { settingTableOf } from '#shared/engine/room/settings.ts';
import { outline as commit, RULES as COMMIT_RULES } from '#shared/protocols/two-phase-commit/outline.ts';
import { TRICKS } from '#shared/engine/room/battle-set.ts';
import { CHAPTERS, COURSE_ITEMS } from '#shared/learning/course/course.ts';
import { COMMIT_DEFINITIONS, DEFINITIONS } from '#shared/learning/lessons/lesson.ts';
import { FEATS } from '#shared/protocols/paxos/account/feats.ts';
import { DEEDS } from '#shared/protocols/paxos/march/deeds.ts';
import type { ClientRefusalCode } from '#client/platform/net/response.ts';
import { parametersOf } from '../../tools/messages.ts';
import { unionMembers } from '../support/union-members.ts';

const ROOT = path.join(import.meta.dirname, '../..');

const en = new Map(Object.entries(readMessages('en')));
const zh = new Map(Object.entries(readMessages('zh')));

const params = (text: string): readonly string[] => [...parametersOf(text).keys()].sort();

function sources(folder: string): readonly string[] {
  return readdirSync(path.join(ROOT, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && /\.(ts|svelte)$/.test(entry.name) && !entry.parentPath.includes('generated'))
    .map((entry) => readFileSync(path.join(entry.parentPath, entry.name), 'utf8'));
}

const underscored = (id: string): string => id.replaceAll('-', '_');

const RECORD_ERRORS = 'shared/engine/game/record-error.ts';
const CONSEQUENCE = 'shared/protocols/paxos/questions/consequence';
const PAXOS_QUESTION = 'shared/protocols/paxos/questions/question.ts';
const RAFT_QUESTION = 'shared/protocols/raft/questions/question.ts';
const LESSON_ERRORS = 'shared/learning/lessons/fault.ts';

/** What each sentence about a record uses. */
const FLAWS: Readonly<Record<RecordErrorCode, readonly string[]>> = {
  'empty-file': [],
  'file-too-large': ['limit'],
  'other-file': ['kind'],
  'unknown-file': [],
  'too-many-objects': ['limit'],
  'line-too-long': ['limit'],
  'too-deep': ['limit'],
  'not-utf8': [],
  'not-json': [],
  'not-an-object': [],
  'reserved-key': ['key'],
  'unknown-format': ['got'],
  'bad-field': ['field', 'want'],
  'unknown-fort': ['forts'],
  'seq-gap': ['got', 'want'],
  'time-runs-back': ['at', 'before'],
  'after-end': [],
  'unknown-seat': ['armies', 'seat'],
  'wrong-way': ['from', 'kind', 'to'],
  'id-reused': ['id'],
  'letter-unknown': ['id'],
  'not-addressee': ['by', 'id', 'to'],
  'not-own-army': ['army', 'by'],
  'seat-down': ['seat'],
  'seat-up': ['seat'],
  'not-delivered': ['id'],
  'reply-misaddressed': ['id', 'want'],
  'reply-misnumbered': ['got', 'id', 'want'],
  'reply-unfit': ['answers', 'kind'],
};

/** What each sentence about a lesson uses. */
const LESSON_FAULTS: Readonly<Record<LessonFaultCode, readonly string[]>> = {
  'not-json': ['column', 'line'],
  'too-deep': ['most'],
  'unknown-format': ['got', 'older', 'want'],
  'too-big': ['got', 'most'],
  missing: [],
  'unknown-field': [],
  'bad-field': ['want'],
  'not-one-of': ['allowed'],
  'too-long': ['most'],
  'too-many': ['most'],
  'too-few': ['least'],
  'empty-text': [],
  'no-language': [],
  'language-missing': ['language'],
  'no-such-seat': ['armies', 'seat'],
  'wishes-count': ['armies', 'got'],
  'wrong-way': ['from', 'kind', 'to'],
  'never-happens': ['kind', 'type'],
  'not-its-part': ['seat', 'what'],
  'echo-armies': ['armies'],
  'bad-addressees': [],
  'reply-unfit': ['answers', 'kind'],
  twice: ['what'],
  contradiction: ['and', 'what'],
  'not-an-officer': ['seat'],
  'empty-reach': [],
  'reach-too-small': ['got', 'least'],
  raided: ['seat'],
  'not-raided': ['seat'],
  'not-in-prologue': ['what'],
  'announcements-only': ['what'],
  'paxos-only': ['what'],
  'too-many-questions': ['most'],
  'idle-seat': ['seat'],
  'needs-night': [],
  'saboteur-guided': [],
  'saboteur-idle': ['seat'],
  'goal-needs-question': ['seat'],
  'goal-needs-decision': ['seat'],
  'goal-needs-saboteur': ['rule', 'seat'],
  'scene-too-long': ['most'],
  'step-fails': ['seat', 'what'],
  unexpected: ['got'],
  'goal-missed': ['seat'],
};

const WANTS = [...unionMembers(RECORD_ERRORS, 'ExpectedType'), ...unionMembers(LESSON_ERRORS, 'LessonExpectedType')];

/** A record's flaw lends its sentence to the refusal with the same code, but these two also have one for players. */
const REFUSALS = [...unionMembers('client/platform/net/response.ts', 'ClientRefusalCode'), 'seat-down', 'unknown-fort'];

/** What the server fills in, of which a sentence may use some. Other refusals have no parameters. */
const REFUSAL_PARAMS: Partial<Record<ClientRefusalCode, readonly string[]>> = {
  'bad-request': ['at', 'request'],
  'unknown-request': ['request'],
  'no-answer': ['request'],
  'unknown-room': ['code'],
  'daily-limit': ['hours'],
  'name-taken': ['name'],
  'which-student': ['name'],
  'roster-full': ['most'],
  'bad-pin': ['least', 'most'],
  'too-many-pins': ['minutes'],
  'too-fast': ['seconds'],
  'too-many': ['seconds'],
  'letter-unknown': ['id'],
  'not-your-act': ['act'],
  'number-too-high': ['most'],
  blocked: ['rule'],
  'evidence-not-held': ['id'],
  'no-messenger': ['copy', 'id'],
  'too-soon': ['seconds'],
  'too-few-messengers': ['home'],
  'unknown-fort': ['forts'],
  'unknown-class': ['code'],
  'colleague-exists': ['name'],
  'team-full': ['most'],
  'lms-down': ['reason'],
  'lms-refused': ['reason'],
  'class-connected': ['title'],
  'short-passphrase': ['least'],
  'too-many-reasons': ['most'],
  'not-on-roster': ['name'],
  'foreign-return': ['address'],
  'not-a-teacher': ['label'],
  'not-a-record': ['line', 'reason'],
  'pictures-full': ['limit'],
  'not-playable': ['line'],
  'too-large': ['bytes'],
};

/** The messages of each setting's control. Numbers need none. */
const SETTING_KEYS = PROTOCOLS.flatMap(({ outline }) => Object.values(settingTableOf(outline))).flatMap(
  ({ label, is, offers = is }) => {
    if (label === undefined) return [];
    const options = is instanceof RegExp ? ['hint', 'wrong'] : Array.isArray(offers) ? offers : Object.keys(offers);
    return [label, ...options.filter((one) => typeof one !== 'number').map((one) => underscored(`${label}_${one}`))];
  },
);

const COMMIT = 'shared/protocols/two-phase-commit';
const GOALS = [...unionMembers('shared/learning/lessons/lesson.ts', 'Goal', 'kind'), 'budget'];
const PLAN_FAULTS = unionMembers('shared/class/material/agenda-file.ts', 'AgendaFault', 'code');
const COMMIT_LETTERS = unionMembers(`${COMMIT}/letters.ts`, 'LetterKind');
const COMMIT_OUTCOMES = unionMembers(`${COMMIT}/referee.ts`, 'Outcome');

/** The ids that can stand for the star in each key. */
const IDS: Readonly<Record<string, readonly string[]>> = {
  'course_chapter_*': CHAPTERS.map(({ id }) => id),
  'course_item_*': COURSE_ITEMS.flatMap(({ kind, id }) => (kind === 'lesson' || kind === 'puzzle' ? [] : id)),
  'def_*': [...DEFINITIONS, ...COMMIT_DEFINITIONS].flatMap((id) => [id, `${id}_means`]),
  'lesson_goal_*': GOALS,
  'goal_*_missed': GOALS,
  'plan_fault_*': PLAN_FAULTS.filter(
    (code) => !['no-rooms', 'no-battles', 'other-puzzle', 'other-concept'].includes(code),
  ),
  'trick_*': TRICKS.flatMap((trick) => [trick, `${trick}_words`]),
  'strike_*': unionMembers('shared/protocols/paxos/table/table.ts', 'TrickAction'),
  'feat_*': FEATS,
  'dawn_battle_*': ['astray', 'unknown', 'unheard', 'unused', 'most', 'unproven'],
  'dawn_credit_*': unionMembers('shared/protocols/paxos/account/credits.ts', 'PaxosContribution', 'type'),
  'march_deed_*': DEEDS,
  'tpc_kind_*': COMMIT_LETTERS,
  'tpc_means_*': COMMIT_LETTERS,
  'tpc_hint_*': COMMIT_LETTERS,
  'tpc_state_*': unionMembers(`${COMMIT}/letters.ts`, 'NotebookState'),
  'tpc_outcome_*': COMMIT_OUTCOMES,
  'tpc_headline_*': COMMIT_OUTCOMES,
  'tpc_prompt_*': unionMembers('client/protocols/two-phase-commit/desk/turn.ts', 'DeskTask'),
  'tpc_dawn_credit_*': unionMembers(`${COMMIT}/account.ts`, 'Deed', 'type'),
  'tpc_question_ask_*': unionMembers(`${COMMIT}/questions/question.ts`, 'Prompt', 'form'),
  'tpc_question_why_*': unionMembers(`${COMMIT}/questions/question.ts`, 'Reason', 'code'),
  'tpc_question_belief_*': unionMembers(`${COMMIT}/concepts.ts`, 'Misconception'),
};

/** Messages that code reaches by an id. */
const FAMILIES: readonly string[] = [
  ...Object.entries(IDS).flatMap(([key, ids]) => ids.map((id) => key.replace('*', underscored(id)))),
  ...[
    ...Object.entries(RAFT_FAULTS).flatMap(([kind, [rule, clause]]) => [
      `fault_${kind}`,
      `clause_${clause}`,
      `harm_${rule ?? 'stall'}`,
    ]),
    ...PROGRESS_GOALS.map((goal) => `goal_${goal}`),
    ...['refusals', 'old_votes', 'copies', 'old_acks', 'match', 'cleared', 'command', 'crash'].map(
      (id) => `hint_${id}`,
    ),
    'timeout',
    'heartbeat',
    'command',
    'start',
    'crash',
    'gets',
    'gets_late',
    'gets_copy',
    'calm',
    'ending',
    'request',
    'vote',
    'refusal',
    'append',
    'ack',
    'stands',
    'grants',
    'refuses',
    'sends',
    'acknowledges',
    'applies',
    'stores',
    'clause',
    'harm',
    'hint',
    'clause_persist',
    'harm_old_entry',
    'empty_append',
    'no_answer',
    'ending_reign',
    'hint_truncated',
    'hint_last_append',
    'commands',
    'repeats',
    'applies_many',
    'hint_own_copy',
    'hint_late_replies',
    'slip_entry',
    'slip_vote',
    'slip_term',
  ].map((name) => `raft_lab_${name}`),
  ...SETTING_KEYS,
  ...PROTOCOLS.map(({ outline }) => outline)
    .flatMap(({ rules }) => rules)
    .flatMap(({ id }) => ['name', 'done', 'right', 'why'].map((part) => `rule_${id}_${part}`)),
  ...[...HINT_SENTENCES, ...COMMIT_RULES.map(({ id }) => id)].flatMap((sentence) => [
    `remark_${sentence}`,
    `wrong_move_${sentence}`,
  ]),
  ...ALL_PROTOCOLS.map(({ outline }) => outline)
    .flatMap(({ syllabus }) => syllabus?.concepts ?? [])
    .flatMap((concept) => [`concept_${concept}`, `term_of_${concept}`]),
  ...ALL_PROTOCOLS.map(({ outline }) => outline)
    .flatMap(({ puzzles = [] }) => puzzles)
    .map((id) => `puzzle_${underscored(id)}_title`),
  ...Object.entries(PAXOS_PUZZLES).flatMap(([id, { goal, flaw, isImpossible }]) => [
    ...[
      'brief',
      'takeaway',
      goal.kind !== 'stall' && 'task',
      !isImpossible && 'hint',
      ...(flaw ? ['why', 'earned'] : []),
      // In these three, the student discovers the repair.
      flaw && !['no-report', 'no-promise', 'same-number'].includes(id) && 'question',
      id === 'first-report' && 'head_start',
    ].flatMap((part) => (part ? [`puzzle_${underscored(id)}_${part}`] : [])),
    ...(flaw?.repairs ?? [])
      .filter((fix) => ![flaw.right, 'count_letters', 'one_number'].includes(fix))
      .map((fix) => `puzzle_fix_${fix}_verdict`),
  ]),
  ...raft.puzzles.flatMap((id) => [
    ...['task', 'brief', 'hint', 'why', 'question', 'earned', 'takeaway'].map(
      (part) => `raft_puzzle_${underscored(id)}_${part}`,
    ),
    ...raftPuzzles
      .puzzle(id)
      .flaw.repairs.flatMap((fix) => (fix === id ? [] : [`raft_fix_${fix}`, `raft_fix_${fix}_verdict`])),
  ]),
  ...Object.entries({ ...RAFT_CHOICES, clear: ['new-term', 'any-letter'], count: ['this-term', 'any-term'] }).flatMap(
    ([line, choices]) => choices.map((choice) => `raft_rule_${line}_${underscored(choice)}`),
  ),
  ...Object.entries(RAFT_CHOICES).flatMap(([line, choices]) => [
    `raft_design_${line}`,
    ...choices.map((choice) => `raft_design_${line}_${underscored(choice)}`),
  ]),
  ...PROTOCOLS.flatMap(({ outline }) => outline.story?.scenes ?? []).flatMap((scene) =>
    ['title', 'premise', 'moral'].map((part) => `acted_${underscored(scene)}_${part}`),
  ),
  ...[
    ...commit.puzzles.flatMap((id) => {
      const { repairs, right } = commitPuzzles.puzzle(id).flaw;
      return [
        ...['task', 'brief', 'hint', 'why', 'question', 'earned', 'takeaway'].map((part) => `tpc_puzzle_${id}_${part}`),
        ...repairs.filter((fix) => fix !== right).map((fix) => `tpc_puzzle_fix_${fix}_verdict`),
      ];
    }),
    ...Object.entries(RAFT_CHOICES)
      .flatMap(([line, [, ...others]]) => others.map((choice) => `raft_flaw_${line}_${choice}`))
      // These two variants are safe.
      .filter((key) => !['raft_flaw_votes_newer', 'raft_flaw_commit_or-all'].includes(key)),
    ...DECISION_ACTS.flatMap((act) => [`decide_${act}`, `help_${act}_look`, `help_${act}_rule`]),
    ...unionMembers(PAXOS_QUESTION, 'Prompt', 'form').map((form) => `question_ask_${form}`),
    ...[...unionMembers(PAXOS_QUESTION, 'Reason', 'code'), 'first-promise', 'enough-promises', 'read-nothing'].map(
      (code) => `question_why_${code}`,
    ),
    ...['yes', 'no', 'unknown'].map((verdict) => `question_open_${verdict}`),
    ...unionMembers(`${CONSEQUENCE}/consequence.ts`, 'Cause').map((cause) => `question_harm_${cause}`),
    ...unionMembers(`${CONSEQUENCE}/wrong-answer.ts`, 'Cost').map((cost) => `question_cost_${cost}`),
    ...Object.keys(MISCONCEPTIONS).map((id) => `belief_${id}`),
    ...unionMembers(RAFT_QUESTION, 'Reason').map((code) => `raft_because_${code}`),
    ...Object.keys(RAFT_MISCONCEPTIONS).map((id) => `raft_belief_${id}`),
  ].map(underscored),
  ...STEP_KINDS.map((kind) => `plan_${underscored(kind)}`),
  ...Object.keys(FLAWS).map((code) => `flaw_${underscored(code)}`),
  ...REFUSALS.map((code) => `refusal_${underscored(code)}`),
  ...Object.keys(LESSON_FAULTS).map((code) => `lesson_fault_${underscored(code)}`),
  ...WANTS.map((want) => `want_${underscored(want)}`),
];

describe('messages', () => {
  test('both languages take the same parameters', () => {
    const differing = [...en].filter(([key, text]) => params(text).join() !== params(zh.get(key) ?? '').join());
    expect(differing).toEqual([]);
  });

  test('no message is empty', () => {
    expect([...en, ...zh].filter(([, text]) => text.trim() === '')).toEqual([]);
  });

  test('every rule, record error, refusal and expected value has a message', () => {
    expect(FAMILIES.filter((key) => !en.has(key))).toEqual([]);
  });

  test('every message is used', () => {
    const used = new Set(sources('client').flatMap((text) => [...text.matchAll(/\bm\.(\w+)/g)].map(([, key]) => key)));
    for (const key of SETTING_KEYS) used.add(`${key}_hint`);
    const unused = [...en.keys()].filter((key) => !used.has(key) && !FAMILIES.includes(key));
    expect(unused).toEqual([]);
  });

  test('the message for a record error uses all of its parameters', () => {
    const told = unionMembers(RECORD_ERRORS, 'RecordErrorCode').map((code) => [
      code,
      params(en.get(`flaw_${underscored(code)}`) ?? ''),
    ]);
    expect(Object.fromEntries(told)).toEqual(FLAWS);
  });

  test('the message for a fault in a lesson uses all of its parameters', () => {
    const told = unionMembers(LESSON_ERRORS, 'LessonFaultCode').map((code) => [
      code,
      params(en.get(`lesson_fault_${underscored(code)}`) ?? ''),
    ]);
    expect(Object.fromEntries(told)).toEqual(LESSON_FAULTS);
  });

  test('the message for a refusal uses only parameters that the refusal has', () => {
    const more = REFUSALS.flatMap((code) =>
      params(en.get(`refusal_${underscored(code)}`) ?? '').filter((name) => !REFUSAL_PARAMS[code]?.includes(name)),
    );
    expect(more).toEqual([]);
  });

  test('no message has a straight apostrophe, which ICU may read as an escape', () => {
    expect([...en, ...zh].filter(([, text]) => text.includes("'"))).toEqual([]);
  });

  test('a plural makes its parameter a number, wherever else it is used', () => {
    const types = parametersOf('{who}: {count, plural, one {# of {all}} other {many}}, {count}');
    expect(Object.fromEntries(types)).toEqual({ who: '{}', count: 'number', all: '{}' });
  });
});
