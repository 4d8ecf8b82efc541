/** What a page needs to play the march. */
import { protocol } from '../../../shared/paxos/march/protocol.ts';
import { defineTable } from '../../protocol.ts';
import howToPlay from './HowToPlay.svelte';
import desk from './seat/Seat.svelte';
import words from './words.ts';

export default defineTable(protocol, { desk, howToPlay, words });
