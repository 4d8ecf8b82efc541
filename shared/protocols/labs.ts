/** The registry of labs. It is separate from the registry of protocols, so that no page loads a lab's checker. */
import type { Lab, Role } from '../learning/lab/role.ts';
import { paxosLab } from './paxos/programs/lab.ts';
import { raftLab } from './raft/programs/lab.ts';

/** The first lab is the default for a command that names none. */
export const LABS: readonly [Lab, ...Lab[]] = [paxosLab, raftLab];

export const LAB_ROLES: readonly Role[] = LABS.flatMap(({ roles }) => roles);

export const labOf = (role: Role): Lab => LABS.find(({ roles }) => roles.includes(role)) ?? LABS[0];
