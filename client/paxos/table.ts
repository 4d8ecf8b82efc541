/** What a page needs to play Paxos. */
import { lessons } from '../../shared/paxos/lessons/lessons.ts';
import { protocol } from '../../shared/paxos/protocol.ts';
import { mistakesIn, type PlayerLog } from '../../shared/paxos/replay/retry.ts';
import { defineTable } from '../protocol.ts';
import classWords from './class/class-words.ts';
import desk from './desk/Desk.svelte';
import howToPlay from './HowToPlay.svelte';
import lessonSheet from './lessons/LessonSheet.svelte';
import words from './words/words.ts';

const mistakes = (log: PlayerLog) => mistakesIn(log).flatMap(({ remarks }) => remarks.map(({ rule }) => rule));

export default defineTable(protocol, {
  lessons,
  classWords,
  desk,
  howToPlay,
  lessonSheet,
  mistakes,
  words,
});
