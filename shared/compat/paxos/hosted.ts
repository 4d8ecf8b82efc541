/** What a host needs to run a room of Paxos, with version-1 lessons, the ladder and the old campaign. */
import * as v from 'valibot';
import { defineFullProtocol } from '../../full-protocol.ts';
import { withCunning } from '../../protocols/paxos/cunning/red-army.ts';
import { forking } from '../../protocols/paxos/room/forks.ts';
import { hosting } from '../../protocols/paxos/room/hosting.ts';
import { settingsSchemaWith } from '../../protocols/paxos/room/settings-schema.ts';
import { withNights } from '../campaign/hosting.ts';
import { protocol } from '../campaign/protocol.ts';
import { isSoundStage } from '../lessons/faults.ts';
import { withScripts } from '../lessons/hosting.ts';
import { SCRIPT_LESSON_IN_ROOM, STAGE } from '../lessons/schema.ts';
import type { Stage } from '../lessons/script.ts';
import { missionSettings } from '../rounds/ladder.ts';

export const hosted = defineFullProtocol(withCunning(protocol), {
  hosting: { ...withScripts(withNights(hosting)), missionSettings },
  settingsSchema: v.pipe(
    settingsSchemaWith(STAGE, [SCRIPT_LESSON_IN_ROOM]),
    v.check(({ stage = {}, armies }) => isSoundStage(stage as Stage, armies)),
  ),
  forking,
});
