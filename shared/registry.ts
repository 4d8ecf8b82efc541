/** The protocols that are built in. Only an entry point imports this: everything else is handed what it needs. */
import type { Protocols } from './full-protocol.ts';
import { paxos } from './paxos/index.ts';
import { twoPhaseCommit } from './two-phase-commit/index.ts';
import { march } from './paxos/march/index.ts';

export const PROTOCOLS: Protocols = [paxos, twoPhaseCommit, march];
