/** Every request of the socket and of the HTTP routes at its extremes, with values that exist in the class of `classStages`. */
import { readFileSync } from 'node:fs';
import { LIMITS } from '#server/limits/limits.ts';
import { newToken } from '#server/system/random-ids.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { PICTURE_LIMITS } from '#shared/files/picture.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { SCENE_LESSON_SCHEMA } from '#shared/protocols/paxos/lessons/files/schema.ts';
import { LESSON_V1_SCHEMA } from '#shared/protocols/paxos/lessons/scripts/schema.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import { FORK_REQUEST, PICTURE_UPLOAD, requestSchemas } from '#shared/wire/schemas.ts';
import { SHARES } from '#shared/wire/shares.ts';
import { LESSONS } from './built-in-lessons.ts';
import { PIN } from './by-name.ts';
import { OWN_LESSON, PUZZLE, WORKSHOP } from './class-stages.ts';
import { extremeCases, LARGE, type Case, type Knowledge } from './extreme-values.ts';
import { png } from './pictures.ts';
import { scriptLesson } from './script-lesson.ts';

/** These stand for values that depend on the sender or the stage, and are replaced when a request is sent. */
export const STAND_INS = {
  code: 'ZZZZ99',
  token: 'the-token-of-the-sender'.padEnd(32, '-'),
  newToken: 'the-token-of-a-new-browser'.padEnd(32, '-'),
  id: 'a-new-command-id',
  game: 'the-game-of-the-sender',
  classGame: 'a-finished-game',
  classRoom: 'ZZZZ98',
  received: 'a-received-letter',
  underWay: 'a-letter-under-way',
} as const;

/** What a message needs around its payload. */
const ENVELOPE_BYTES = 200;

/** An HTTP route's name begins with a slash. */
export const REQUESTS = [
  ...Object.entries(requestSchemas(ALL_PROTOCOLS)).map(([name, schema]) => ({
    name,
    schema,
    bytes: LIMITS.messageBytes,
  })),
  ...Object.entries(SHARES).map(([name, schema]) => ({ name: `/${name}`, schema, bytes: LIMITS.messageBytes })),
  { name: '/forks', schema: FORK_REQUEST, bytes: LIMITS.forkBytes },
  { name: '/pictures', schema: PICTURE_UPLOAD, bytes: 1.5 * PICTURE_LIMITS.bytes },
];

export function casesOf({ name, schema, bytes }: (typeof REQUESTS)[number]): readonly Case[] {
  return extremeCases(name, schema, bytes - ENVELOPE_BYTES, KNOWLEDGE);
}

/** A record, and copies in which one of its numeric fields is large, in its first line or in its last. */
function recordsToFork(): readonly string[] {
  const text = readFileSync(new URL('../../examples/copies.jsonl', import.meta.url), 'utf8');
  const numbers = Map.groupBy(text.matchAll(/"(\w+)":\[?(\d+)/dg), ([, field]) => field);
  const changed = [...numbers.values()]
    .flatMap((all) => [...new Set([all[0], all.at(-2) ?? all[0], all.at(-1)])])
    .flatMap(({ indices: [, , [start, end]] }) =>
      [LARGE, 1e12, Number.MAX_SAFE_INTEGER].map((large) => text.slice(0, start) + large + text.slice(end)),
    );
  return [text, ...changed];
}

const OLD_LESSON = { ...scriptLesson('one-after-another'), id: 'old-lesson' };
const SETTINGS = [
  ...PROTOCOLS.flatMap(({ outline }) => [defaultSettings(outline), campaignSettings(outline)]),
  ...[OWN_LESSON, OLD_LESSON].map((lesson) => lessonRoomSettings(paxos, lesson, true)),
];

const forEach = (fields: readonly string[], ...values: readonly unknown[]) =>
  Object.fromEntries(fields.map((field) => [field, values]));

const KNOWLEDGE: Knowledge = {
  values: {
    code: [STAND_INS.code],
    token: [STAND_INS.token],
    ...forEach(['invite.token', 'relink.token', 'openClass.token', '/forks.token'], newToken()),
    ...forEach(['teach.id', 'study.id', 'act.id', 'arrange.id'], STAND_INS.id),
    ...forEach(['session', 'sessions'], STAND_INS.classGame, `${STAND_INS.classGame}.${LARGE}`),
    ...forEach(['enter.session', 'act.session', 'arrange.session', 'stuck.session'], STAND_INS.game),
    ...forEach(['close.room', 'move.room', 'hold-nights.room'], STAND_INS.classRoom),
    room: [STAND_INS.code, ...SETTINGS],
    settings: SETTINGS,
    re: [STAND_INS.received],
    letter: [STAND_INS.underWay],
    'attempt.role': [LESSONS[0].seats[0]],
    lesson: [OWN_LESSON.id, OWN_LESSON, OLD_LESSON],
    puzzle: [PUZZLE],
    moves: [[], 's10'],
    item: [WORKSHOP],
    to: ['A1'],
    'claim.evidence': [[]],
    'attack.evidence': [[]],
    secret: [STAND_INS.token],
    'attend.token': [STAND_INS.token, STAND_INS.newToken],
    ...forEach(['pin', 'newPin'], PIN),
    'show-shot.discussion': [2],
    'count-activity.activity': ['ticket'],
    section: ['Mon'],
    students: [['s1', 's2']],
    who: ['s1', 's2', 'p1', 'r1'],
    record: ['r1'],
    records: ['r1'],
    ...forEach(['merge.from', 'mergeTries.from', 'keep-apart.record'], 'rs5'),
    into: ['r1'],
    column: ['upload_1'],
    columns: ['meeting_1', 'homework_1'],
    meeting: [1, 'later'],
    'go.from': [0],
    ...forEach(
      ['next-meeting.from', 'hold-meeting.from', 'current', 'label-sitting.sitting', 'correct-key.meeting'],
      2,
    ),
    ...forEach(['correct-key.question', 'answer', 'discuss.after', 'show-shortlist.after', 'part'], 0),
    'attempt.assignment': [2],
    'correct-key.assignment': [3],
    ...forEach(['option', 'correct-key.key'], 'b'),
    passphrase: ['a passphrase of some length'],
    '/forks.text': recordsToFork(),
    '/pictures.data': [png(1), png(1, LARGE)].map((file) => file.toString('base64')),
  },
  spares: ['A1', 'P1', '2027-01-01', 'ticket'],
  hidden: [
    { example: { type: 'move' }, schemas: PROTOCOLS.map(({ hosting }) => hosting.move) },
    { example: OWN_LESSON, schemas: [SCENE_LESSON_SCHEMA, LESSON_V1_SCHEMA] },
  ],
  needed: ['name'],
};
