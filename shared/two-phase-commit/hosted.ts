/** What a host needs to run a room of two-phase commit. The worker for solo games loads only this much. */
import type { FullProtocol } from '../full-protocol.ts';
import { hosting } from './hosting.ts';
import { protocol } from './protocol.ts';
import { settingsSchema } from './settings-schema.ts';

export const hosted = { ...protocol, hosting, settingsSchema } as unknown as FullProtocol;
