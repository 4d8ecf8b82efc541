import { LINE_IDS, TEXTBOOK, type Design } from '#shared/protocols/paxos/puzzles/design.ts';
import type { Types } from '#shared/protocols/paxos/puzzles/model.ts';
import { WORKSHOP_DEMANDS, workshop } from '#shared/protocols/paxos/puzzles/workshop.ts';
import { keepsLocks, readDesign, writeDesign } from '#shared/learning/puzzles/workshop.ts';
import { m } from '#messages';
import { editableLines, nearestAnswer, type WorkshopTask, type WorkshopKit } from '#client/learning/workshop/kit.ts';
import { blankSavedWork, type SavedWork } from '#client/learning/workshop/stored-work.ts';
import board from '../puzzles/kit.ts';

export const WORKSHOP_TASKS: Readonly<Record<keyof typeof WORKSHOP_DEMANDS, WorkshopTask>> = {
  workshop: {
    ...WORKSHOP_DEMANDS.workshop,
    given: ['count', 'raise'],
    answers: [{}, { accept: 'exactly' }, { accept: 'exactly', raise: 'no' }],
    par: 5,
    goal: m.workshop_task_down,
    brief: m.workshop_brief,
    built: () => m.workshop_built(),
    difference: (design) => (writeDesign(workshop, design) === '' ? undefined : m.workshop_variant()),
    notes: (design) => [writeDesign(workshop, design) === '' ? m.workshop_textbook() : m.workshop_variant()],
  },
  'one-acceptance': {
    ...WORKSHOP_DEMANDS['one-acceptance'],
    answers: [{ ask: '3' }],
    par: 2,
    goal: m.workshop_task,
    brief: m.workshop_one_acceptance_brief,
    notes: () => [m.workshop_one_acceptance_takeaway()],
  },
  'never-raise': {
    ...WORKSHOP_DEMANDS['never-raise'],
    answers: [{ accept: 'exactly' }],
    par: 2,
    goal: m.workshop_task_down,
    brief: m.workshop_never_raise_brief,
    notes: () => [m.workshop_never_raise_takeaway()],
  },
  'trust-first': {
    ...WORKSHOP_DEMANDS['trust-first'],
    answers: [{ quorum: '3' }, { ask: '3' }],
    par: 2,
    goal: m.workshop_task,
    brief: m.workshop_trust_first_brief,
    notes: ({ quorum }) => [quorum === '3' ? m.workshop_trust_first_accept() : m.workshop_trust_first_ask()],
  },
};

type Reasons = Readonly<Partial<Record<string, Partial<Record<string, () => string>>>>>;

const SPLITS: Reasons = {
  numbers: { shared: m.workshop_why_shared, forgotten: m.workshop_why_forgotten },
  ask: { 0: m.workshop_why_ask_nobody, 1: m.workshop_why_ask_one },
  count: { letters: m.workshop_why_letters, 'any-round': m.workshop_why_any_round },
  value: { first: m.workshop_why_first, own: m.workshop_why_own },
  promise: { no: m.workshop_why_no_promise },
  report: { 'promised-number': m.workshop_why_promised_number, nothing: m.workshop_why_no_report },
  accept: { always: m.workshop_why_broken_promise, once: m.workshop_why_broken_promise },
  raise: { no: m.workshop_why_unraised },
  store: { memory: m.workshop_why_memory },
  quorum: { 1: m.workshop_why_quorum_one },
};
const OUTAGES: Reasons = {
  ask: { 3: m.workshop_why_ask_all },
  promise: { no: m.workshop_why_never_promised },
  accept: { once: m.workshop_why_once },
  quorum: { 3: m.workshop_why_quorum_all },
};

export const kit: WorkshopKit<Types, Design> = {
  ...workshop,
  board,
  lineIds: LINE_IDS,
  reasonOf: (line, choice, goal) => (goal === 'split' ? SPLITS : OUTAGES)[line]?.[choice]?.(),
  words: {
    searched: ({ cast: { generals, officers, powers = {} } }) =>
      m.workshop_searched({ generals, ballots: officers + (powers.timeout ?? 0) + (powers.restart ?? 0) }),
    split: m.workshop_split,
    unbroken: m.puzzle_search_none,
    undecided: m.puzzle_search_limit,
    safe: m.workshop_safe,
    outage: m.workshop_outage_intro,
    stuck: m.workshop_stuck,
    survives: (down) => (down === 1 ? m.workshop_survives() : m.workshop_decides()),
  },
  readEarlierWork,
};

/** The faulty design with which earlier releases opened the finale. */
const EARLIER_START = 'numbers=shared,ask=3,value=own,raise=no';

/** Earlier releases stored `SEED BATTLES AIDED DESIGN`, even if the student had only looked at the starting design. */
function readEarlierWork(stored: string, task: WorkshopTask, isDone: boolean): SavedWork | null {
  const [, count = '', aided, text] = stored.split(' ');
  if (text === undefined) return null;
  const { design, faults } = readDesign(workshop, text);
  const battles = Math.max(0, Number.parseInt(count) || 0);
  const start = writeDesign(workshop, { ...TEXTBOOK, ...task.locked }) || EARLIER_START;
  if (faults.length > 0 || !keepsLocks(task, design) || (battles === 0 && text === start)) return null;
  const draft = Object.fromEntries(Object.entries(design).filter(([line]) => editableLines(kit, task).includes(line)));
  const isWon = isDone && battles > 0 && nearestAnswer(kit, task, draft).differing.length === 0;
  return { ...blankSavedWork(), draft, battles, isAided: aided === 'aided', isWon };
}
