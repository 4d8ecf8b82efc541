/** The fields of a class's views that only older clients read. They name only the kinds of step that those clients know. */
import { memo } from '../../class/collections.ts';
import type { Student } from '../../class/model/people.ts';
import type { Agenda } from '../../class/model/agenda.ts';
import { isAnswerSecret } from '../../class/state/discussion.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { ClassView } from '../../wire/class-view.ts';
import type { StoredClass } from '../class/log.ts';
import type { Poll, GroundTruth, PollGuess, GuessGrades } from '../poll/model.ts';
import {
  oldKind,
  oldStep,
  SCENE_BY_OLD_KIND,
  WALL_SCENES,
  type OldStepKind,
  type OldStep,
  type WallScene,
} from '../rounds/model.ts';
import { handInStatus, NO_SHEETS } from '../sheets/sheets.ts';
import { ABSENCE_SINCE } from './versions.ts';

export interface OldDashboardView {
  readonly round: number;
  readonly asks: readonly PollView[];
  readonly plan: OldAgendaView;
  /** Summarises the progress sheets. The `sheets` request returns them. */
  readonly sheets: { readonly collecting: boolean; readonly count: number; readonly changes: number };
}

export interface OldStudentView {
  readonly round: number;
  readonly step: OldStepKind;
  /** The last question that this student was asked, as long as it is active or its answers are shown. */
  readonly ask: StudentPollView | null;
  /** Whether the instructor is asking for progress sheets, and how this student has uploaded one. */
  readonly collecting: boolean;
  readonly handedIn: 'named' | 'nameless' | null;
}

export interface PollView {
  /** Counted from 1. */
  readonly ask: number;
  readonly rooms: readonly string[];
  readonly on: boolean;
  /** No more answers are accepted. The last orders are given, and then the class sees the answers. */
  readonly closed: boolean;
  /** The class sees the answers. */
  readonly shown: boolean;
  /** The students asked, with their room and seat. `seat` is null for a student who reads no letters. */
  readonly asked: readonly { readonly student: Student; readonly room: string; readonly seat: Seat | null }[];
  readonly guesses: readonly { readonly student: Student; readonly guess: PollGuess; readonly grades: GuessGrades }[];
  /** The ground truth at the pause, by room. */
  readonly truths: Readonly<Record<string, GroundTruth>>;
}

export interface OldAgendaView {
  readonly steps: readonly OldStep[];
  readonly at: number;
  /** The briefing's current slide, counted from 0. */
  readonly slide: number;
  /** Milliseconds in this step when the view was sent. Null before the first step is taken. */
  readonly elapsed: number | null;
  /** The round that is played at this step. */
  readonly round: number;
  readonly scene: WallScene;
  /** The instructor holds this scene until the next step. */
  readonly held: boolean;
}

export interface PollTally {
  readonly asked: number;
  readonly answered: number;
  readonly chosen: number;
  readonly open: number;
  /** How many answered "cannot tell". */
  readonly unsure: { readonly chosen: number; readonly open: number };
  /** How many named this time as the chosen one. */
  readonly values: Readonly<Record<string, number>>;
}

export interface StudentPollView {
  readonly ask: number;
  readonly on: boolean;
  /** The game has resumed, and no more answers are accepted. */
  readonly closed: boolean;
  readonly armies: number;
  /** The seat whose letters this student had read. Null for a student who reads no letters. */
  readonly seat: Seat | null;
  /** This student's answer. The student may change it while the question is open. */
  readonly guess: PollGuess | null;
  /** Null until the instructor shows the answers. */
  readonly outcome: {
    readonly truth: GroundTruth;
    readonly tally: PollTally;
    /** The grades of `guess`. Null if the student did not answer. */
    readonly grades: GuessGrades | null;
  } | null;
}

const STEPS = memo<readonly OldStep[]>();
const TALLIES = memo<PollTally>();

/** Adds the old fields to a view that has just been built. Every client gets them, whatever its version. */
export function withOldFields(view: ClassView, state: StoredClass): ClassView {
  // A poll lists the answers of every section, so hide it from a teacher who is limited to some sections.
  const isLimited = view.role === 'instructor' && Boolean(view.you?.sections);
  const old =
    view.role === 'instructor' ? oldDashboardView(state, view.agenda.elapsed) : oldStudentView(state, view.student);
  // Every change rebuilds every view, and `assign` is several times faster than a spread.
  return Object.assign(view, old, isLimited && { asks: [] });
}

export function oldDashboardView(state: StoredClass, elapsed: number | null): OldDashboardView {
  const { asks = [], sheets = NO_SHEETS } = state;
  const { steps, at, slide, round, held } = state.plan;
  return {
    round: state.round,
    sheets: { collecting: sheets.collecting, count: sheets.byKey.size, changes: sheets.changes },
    asks: asks.map((ask, i): PollView => ({
      ask: i + 1,
      rooms: ask.rooms,
      on: ask.on,
      closed: ask.closed,
      shown: ask.shown,
      asked: [...ask.asked].map(([student, { room, seat }]) => ({ student, room, seat })),
      guesses: [...ask.guesses].map(([student, { guess, grades }]) => ({ student, guess, grades })),
      truths: ask.truths,
    })),
    plan: {
      steps: STEPS([steps], () => steps.map(oldStep)),
      at,
      slide,
      elapsed,
      round,
      // Other scenes show games, which could give the answer away.
      scene: isAnswerSecret(state) ? 'discuss' : wallSceneOf(state.plan, asks.at(-1) ?? null),
      held: held !== null,
    },
  };
}

function oldStudentView(state: StoredClass, student: Student): OldStudentView {
  const { code, round, plan, sheets = NO_SHEETS } = state;
  const token = state.absent.get(student) ?? state.students.get(student)?.token ?? '';
  return {
    round,
    step: oldKind(plan.steps[plan.at]),
    ask: askOf(state, student),
    collecting: sheets.collecting,
    handedIn: handInStatus(sheets, code, token),
  };
}

/** The projector's scene. It never reveals the answer to the last question before the ground truth is shown. */
export function wallSceneOf({ steps, at, held }: Agenda, ask: Pick<Poll, 'on' | 'closed' | 'shown'> | null): WallScene {
  if (ask?.on === true) return ask.shown ? 'result' : ask.closed ? 'game' : 'question';
  const scene = WALL_SCENES.find((one) => one === held) ?? SCENE_BY_OLD_KIND[oldKind(steps[at])];
  return scene === 'result' && ask?.shown !== true ? 'game' : scene;
}

function askOf({ asks = [], students, settings }: StoredClass, student: Student): StudentPollView | null {
  const ask = asks.at(-1);
  const place = ask?.asked.get(student) ?? students.get(student)?.place ?? null;
  const truth = place === null ? undefined : ask?.truths[place.room];
  if (ask === undefined || place === null || truth === undefined || !(ask.on || ask.shown)) return null;
  const { guess = null, grades = null } = ask.guesses.get(student) ?? {};
  return {
    ask: asks.length,
    on: ask.on,
    closed: ask.closed,
    armies: settings.room.armies,
    seat: place.seat,
    guess,
    outcome: ask.shown ? { truth, tally: TALLIES([ask], () => tallyPoll(ask)), grades } : null,
  };
}

export function tallyPoll({ guesses, asked }: Pick<Poll, 'guesses' | 'asked'>): PollTally {
  const all = [...guesses.values()].map(({ guess }) => guess);
  const values: Record<string, number> = {};
  for (const { value } of all) if (value !== null) values[value] = (values[value] ?? 0) + 1;
  return {
    asked: asked.size,
    answered: all.length,
    chosen: all.filter(({ chosen }) => chosen === true).length,
    open: all.filter(({ open }) => open === true).length,
    unsure: {
      chosen: all.filter(({ chosen }) => chosen === null).length,
      open: all.filter(({ open }) => open === null).length,
    },
    values,
  };
}

/** Clients before wire version 5 are shown an absent student as one who waits for a seat. */
export function withoutAbsence(view: ClassView, version: number): ClassView {
  if (version >= ABSENCE_SINCE || view.role !== 'student') return view;
  const { absent, ...rest } = view;
  return absent ? rest : view;
}
