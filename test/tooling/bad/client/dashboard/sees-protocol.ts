export { parts } from '../../shared/paxos/parts.ts';
