export { parts } from '../paxos/parts.ts';
