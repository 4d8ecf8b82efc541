export { outline } from '../paxos/outline.ts';
