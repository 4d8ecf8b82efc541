/** The schema of a lesson file. The semantic checks are in sense.ts. */
import * as v from 'valibot';
import { acceptor, armies, durationSchema, number, some, seat } from '#shared/engine/game/schemas.ts';
import { MAX_ARMIES, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import { DEFINITIONS, LESSON_FORMAT, type Text } from '#shared/learning/lessons/lesson.ts';
import { lessonId, LONGEST_TITLE } from '#shared/learning/lessons/schema.ts';
import { settingSchemas } from '#shared/engine/room/settings-schema.ts';
import type { PlotSetting } from '#shared/engine/room/settings.ts';
import { outline } from '../../outline.ts';
import type { RoomSettings } from '../../play/room-settings.ts';
import { DECISION_ACTS, OUTCOMES, ROUTINES, SABOTAGE_RULES, type Goal, type SceneLesson } from '../lesson.ts';
import { time, match, valley } from '../../play/command-schemas.ts';
import { TURN_GOALS, type Scene, type SceneStep } from '../../play/scene/scene.ts';
import { TOPICS } from '../../questions/concepts.ts';
import { RULES, type RuleId } from '../../rules.ts';

export const LONGEST_PARAGRAPH = 600;
const LONGEST_NARRATION = 200;
const MAX_STEPS = 24;

const RULE_IDS: readonly RuleId[] = RULES.map(({ id }) => id);
export const ruleSchema = v.picklist(RULE_IDS);

const textOf = (longest: number): v.GenericSchema<unknown, Text> => {
  const words = v.exactOptional(v.pipe(v.string('text'), v.maxLength(longest)));
  return v.strictObject({ en: words, zh: words });
};
const title = textOf(LONGEST_TITLE);
const paragraph = textOf(LONGEST_PARAGRAPH);
export const listOf = <Schema extends v.GenericSchema>(one: Schema, least: number, most: number) =>
  v.pipe(v.array(one), v.minLength(least), v.maxLength(most));

const officer = v.custom<Proposer>((value) => typeof value === 'string' && /^P[1-9]$/.test(value), 'officer');

const anyStep = {
  letters: v.exactOptional(
    listOf(
      v.strictObject({
        match: v.strictObject({ from: match.from, to: match.to, kind: match.kind }),
        do: v.picklist(['capture', 'hold', 'copy']),
      }),
      0,
      6,
    ),
  ),
  say: v.exactOptional(v.record(v.pipe(v.string(), seat), textOf(LONGEST_NARRATION))),
  unless: v.exactOptional(v.literal('broken')),
};

const step: v.GenericSchema<unknown, SceneStep> = v.variant('do', [
  v.strictObject({
    do: v.picklist(TURN_GOALS),
    by: officer,
    reach: v.exactOptional(some(acceptor)),
    open: v.exactOptional(v.boolean('yes-no')),
    ...anyStep,
  }),
  v.strictObject({ do: v.literal('ask'), topic: v.picklist(TOPICS), ...anyStep }),
  v.strictObject({ do: v.literal('rain'), on: acceptor, ...anyStep }),
  v.strictObject({ do: v.picklist(['raid', 'recover']), on: seat, ...anyStep }),
  v.strictObject({ do: v.literal('play'), ...anyStep }),
  v.strictObject({ do: v.literal('release'), ...anyStep }),
]);

export const SCENE_SCHEMA: v.GenericSchema<unknown, Scene> = v.strictObject({
  officers: listOf(officer, 1, MAX_ARMIES),
  together: v.exactOptional(v.boolean('yes-no')),
  prologue: v.exactOptional(listOf(step, 0, MAX_STEPS)),
  steps: listOf(step, 1, MAX_STEPS),
});

const goal: v.GenericSchema<unknown, Goal> = v.variant('kind', [
  v.strictObject({
    kind: v.picklist(['consensus', 'undecided', 'broken', 'victory', 'clean', 'decide', 'answer', 'know']),
  }),
  v.strictObject({ kind: v.literal('chosen'), value: time }),
  v.strictObject({ kind: v.literal('break'), rule: ruleSchema }),
  v.strictObject({ kind: v.literal('delay'), for: durationSchema, budget: v.exactOptional(number) }),
]);

const MINUTES = 'minutes';
const playable = v.custom<Seat | 'red'>((value) => value === 'red' || v.is(seat, value), 'seat-or-red');

/** The settings that a lesson can set, and that a fork keeps. */
export const GAME_SETTINGS = settingSchemas<Omit<RoomSettings, PlotSetting | 'stage'>>(outline, valley);

/** The fields that players may read. See for-players.ts. */
export const PLAYER_FIELDS = {
  id: lessonId,
  title,
  idea: paragraph,
  minutes: v.pipe(v.number(MINUTES), v.integer(MINUTES), v.minValue(1, MINUTES), v.maxValue(20, MINUTES)),
  before: listOf(paragraph, 1, 4),
  after: listOf(paragraph, 1, 4),
  headline: v.exactOptional(title),
  armies,
  acceptRule: GAME_SETTINGS.acceptRule,
  tent: GAME_SETTINGS.tent,
  letters: GAME_SETTINGS.letters,
  level: GAME_SETTINGS.level,
  decisions: v.exactOptional(
    listOf(v.strictObject({ by: seat, act: v.picklist(DECISION_ACTS), n: v.exactOptional(number) }), 0, 10),
  ),
  goals: listOf(goal, 1, 4),
  cards: listOf(v.strictObject({ cites: v.picklist([...RULE_IDS, ...DEFINITIONS]), text: paragraph }), 1, 4),
} satisfies Record<Exclude<keyof LessonForPlayers, 'protocol' | 'routine' | 'questions'>, unknown>;

const routine = v.exactOptional(v.picklist(ROUTINES));

/** A lesson as a room stores it. A built-in lesson has only its id. */
export const ROOM_LESSON_SCHEMAS = [
  v.strictObject({ id: lessonId }),
  v.strictObject({ ...PLAYER_FIELDS, routine }),
] as const;

/** The fields of every version of the lesson format. */
export const LESSON_FIELDS = {
  ...PLAYER_FIELDS,
  seats: listOf(playable, 1, 10),
  // Listed first to keep the key order of stored lessons, in which `valley` precedes the other settings.
  ...Object.assign({ valley }, GAME_SETTINGS),
  wishes: v.array(time),
  night: v.nullable(durationSchema),
  expect: v.strictObject({
    outcome: listOf(v.picklist(OUTCOMES), 1, OUTCOMES.length),
    chosen: v.exactOptional(listOf(time, 0, 4)),
    breaks: v.exactOptional(listOf(ruleSchema, 0, RULE_IDS.length)),
  }),
};

export const SCENE_LESSON_SCHEMA = v.strictObject({
  format: v.literal(LESSON_FORMAT),
  ...LESSON_FIELDS,
  routine,
  saboteur: v.exactOptional(v.strictObject({ seat: officer, rule: v.picklist(SABOTAGE_RULES) })),
  scene: SCENE_SCHEMA,
} satisfies Readonly<Record<keyof SceneLesson, unknown>>);
