import { isAcceptor } from '#shared/engine/game/seats.ts';
import { countNewLetters } from '#shared/engine/game/view.ts';
import { orderForToldTime, unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
import { protocol } from '#shared/protocols/paxos/protocol.ts';
import { mistakesIn, type PlayerLog } from '#shared/protocols/paxos/replay/retry.ts';
import { defineLive } from '../../protocol.ts';
import classWords from './class/class-words.ts';
import desk from './desk/Desk.svelte';
import howToPlay from './HowToPlay.svelte';
import lessonSheet from './lessons/LessonSheet.svelte';
import words from './words/words.ts';

const mistakes = (log: PlayerLog) => mistakesIn(log).flatMap(({ remarks }) => remarks.map(({ rule }) => rule));

/** For the tab's title. An officer's letters count only while a move is due, and a due move counts as at least one. */
function lettersWaiting(view: PlayerView): number {
  if (isAcceptor(view.seat)) return unansweredRequests(view).length + (orderForToldTime(view) === null ? 0 : 1);
  const due = view.header.officers === undefined ? adviceForOfficer(view, view.at) : view.cue;
  return due === null ? 0 : Math.max(1, countNewLetters(view));
}

export default defineLive(protocol, {
  lessons,
  classWords,
  desk,
  howToPlay,
  lessonSheet,
  lettersWaiting,
  mistakes,
  tryOut: () => import('./desk/TryOutDesk.svelte'),
  words,
});
