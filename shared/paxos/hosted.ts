/** What a host needs to run a room of Paxos. The worker for solo games loads only this much. */
import { defineFullProtocol } from '../full-protocol.ts';
import { protocol } from './protocol.ts';
import { forking } from './room/forks.ts';
import { hosting } from './room/hosting.ts';
import { settingsSchema } from './room/settings-schema.ts';
import { withScripts } from '../compat/lessons/hosting.ts';
import { missionSettings } from '../compat/rounds/ladder.ts';

export const hosted = defineFullProtocol(protocol, {
  hosting: { ...withScripts(hosting), missionSettings },
  settingsSchema,
  forking,
});
