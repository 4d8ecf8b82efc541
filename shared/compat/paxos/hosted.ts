/** What a host needs to run a room of Paxos, with version-1 lessons, the ladder and the old campaign. */
import * as v from 'valibot';
import { defineFullProtocol } from '../../full-protocol.ts';
import { withCunning } from '../../protocols/paxos/cunning/red-army.ts';
import { forking } from '../../protocols/paxos/room/forks.ts';
import { hosting } from '../../protocols/paxos/room/hosting.ts';
import { settingsSchemaWith } from '../../protocols/paxos/room/settings-schema.ts';
import { withNights } from '../campaign/hosting.ts';
import { protocol } from '../campaign/protocol.ts';
import { isValidScript } from '../lessons/faults.ts';
import { withScripts } from '../lessons/hosting.ts';
import { ROOM_LESSON_V1_SCHEMA, LESSON_SCRIPT_SCHEMA } from '../lessons/schema.ts';
import type { LessonScript } from '../lessons/script.ts';
import { ladderSettings } from '../rounds/ladder.ts';

export const hosted = defineFullProtocol(withCunning(protocol), {
  hosting: { ...withScripts(withNights(hosting)), missionSettings: ladderSettings },
  settingsSchema: v.pipe(
    settingsSchemaWith(LESSON_SCRIPT_SCHEMA, [ROOM_LESSON_V1_SCHEMA]),
    v.check(({ stage = {}, armies }) => isValidScript(stage as LessonScript, armies)),
  ),
  forking,
});
