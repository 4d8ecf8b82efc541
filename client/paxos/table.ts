/** What a page needs to play Paxos. */
import { lessons } from '../../shared/paxos/lessons/lessons.ts';
import { protocol } from '../../shared/paxos/protocol.ts';
import type { TableProtocol } from '../protocol.ts';
import classWords from './class/class-words.ts';
import desk from './desk/Desk.svelte';
import howToPlay from './HowToPlay.svelte';
import lessonSheet from './lessons/LessonSheet.svelte';
import mistakes from './replay/mistakes.ts';
import words from './words/words.ts';

export default {
  ...protocol,
  lessons,
  classWords,
  desk,
  howToPlay,
  lessonSheet,
  mistakes,
  words,
} as unknown as TableProtocol;
