/** The protocols that are built in. Only an entry point imports this: everything else is handed what it needs. */
import type { Protocols, BaseProtocols } from '../full-protocol.ts';
import { paxos } from './paxos/index.ts';
import { raft } from './raft/index.ts';
import { twoPhaseCommit } from './two-phase-commit/index.ts';
import { march } from './paxos/march/index.ts';

/** The protocols that rooms can play. */
export const PROTOCOLS: Protocols = [paxos, twoPhaseCommit, march];

export const ALL_PROTOCOLS: BaseProtocols = [...PROTOCOLS, raft];
