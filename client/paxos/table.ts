/** What a page needs to play Paxos. */
import { lessons } from '../../shared/paxos/lessons/lessons.ts';
import { protocol } from '../../shared/paxos/protocol.ts';
import type { TableProtocol } from '../protocol.ts';
import desk from './desk/Desk.svelte';
import howToPlay from './HowToPlay.svelte';
import words from './words/words.ts';

export default { ...protocol, lessons, desk, howToPlay, words } as unknown as TableProtocol;
