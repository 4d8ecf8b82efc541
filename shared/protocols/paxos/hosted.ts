/** What a host needs to run a room of Paxos. The worker for solo games loads only this much. */
import { defineFullProtocol } from '../../full-protocol.ts';
import { withCunning } from './cunning/red-army.ts';
import { withScripts } from './room/scripted-lessons.ts';
import { forking } from './room/forks.ts';
import { hosting } from './room/hosting.ts';
import { settingsSchema } from './room/settings-schema.ts';
import { protocol } from './protocol.ts';

export const hosted = defineFullProtocol(withCunning(protocol), {
  hosting: withScripts(hosting),
  settingsSchema,
  forking,
});
