export { outline } from '../../shared/paxos/outline.ts';
