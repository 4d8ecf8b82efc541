import { areasOf } from '#shared/learning/lab/role.ts';
import { LAB_ROLES } from '#shared/protocols/labs.ts';

export const roleNamed = (name: string) => LAB_ROLES.find((role) => role.name === name);

export const PAXOS_ROLES = ['acceptor', 'proposer'];
export const PAXOS_AREAS = areasOf(roleNamed('acceptor'));
