/** The march with all its parts and both editions, as the registries offer it. */
import { defineFullProtocol } from '../../full-protocol.ts';
import { march as today } from '../../protocols/paxos/march/index.ts';
import { hosted } from './hosted.ts';

export const march = defineFullProtocol(hosted, { ...today, ...hosted });
