/** What a page needs to play two-phase commit. */
import { lessons } from '../../shared/two-phase-commit/lessons/lessons.ts';
import { protocol } from '../../shared/two-phase-commit/protocol.ts';
import { defineTable } from '../protocol.ts';
import classWords from './class/class-words.ts';
import desk from './desk/Desk.svelte';
import howToPlay from './HowToPlay.svelte';
import words from './words.ts';

export default defineTable(protocol, { lessons, classWords, desk, howToPlay, words });
