export { soloSettings as default } from '../../shared/paxos/room/difficulty.ts';
