/** A version-1 program that does a built-in lesson as homework. It plays against a release's server and today's alike. */
import { isAcceptor, type Seat } from '../../shared/engine/game/seats.ts';
import type { FixedQuestion } from '../../shared/compat/lessons/format.ts';
import { fixedAnswerKey, hasSeenEvent } from '../../shared/compat/lessons/questions.ts';
import { matchesLetter } from '../../shared/engine/game/network.ts';
import { generalBot, unansweredRequests } from '../../shared/protocols/paxos/play/bots/general-bot.ts';
import { honestBot } from '../../shared/protocols/paxos/play/bots/honest-bot.ts';
import { commandFor } from '../../shared/compat/lessons/script-bot.ts';
import { officerBot } from '../../shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerEvent } from '../../shared/protocols/paxos/play/redact.ts';
import type { PlayerHeader } from '../../shared/protocols/paxos/play/header.ts';
import type { ScriptCue } from '../../shared/compat/lessons/script.ts';
import { newView, viewEvent, type PlayerView } from '../../shared/protocols/paxos/play/view.ts';
import type { LessonResult } from '../../shared/learning/lessons/result.ts';
import type { AttemptView } from '../../shared/wire/class-view.ts';
import type { RoomView } from '../../shared/wire/room-view.ts';
import type { Driver } from './driver.ts';
import { tokenOf } from './recording.ts';

export interface Card {
  readonly lesson: { readonly questions: readonly FixedQuestion[]; readonly goals: readonly object[] };
  readonly seats: readonly (Seat | 'red')[];
}

/** What a release showed for a lesson, and the result of each role. */
export interface Homework {
  readonly card: Card;
  readonly results: Readonly<Record<string, Pick<LessonResult, 'outcome' | 'goals' | 'answers' | 'broken'>>>;
}

interface Log {
  readonly from: number;
  readonly events: readonly PlayerEvent[];
}

/** The program calls dawn by then at the latest. The red army has to hold out for a minute. */
const LONGEST_SECONDS = 110;
/** The program calls dawn once it has heard nothing for this long. */
const QUIET_SECONDS = 20;

/** Sends a request that must succeed. */
export async function ask<Given>(driver: Driver, who: string, request: string, payload: object): Promise<Given> {
  const { answer } = await driver.perform({ who, request, payload });
  if (!(answer as { ok: boolean }).ok) throw new Error(`${who} ${request}: ${JSON.stringify(answer)}`);
  return answer as Given;
}

/** Opens a class with this lesson as its first assignment, and returns its code. */
export async function assign(driver: Driver, lesson: string): Promise<string> {
  const token = tokenOf(`teacher-${lesson}`);
  const { code } = await ask<{ code: string }>(driver, 'teacher', 'openClass', { token });
  await ask(driver, 'teacher', 'enterClass', { code, token });
  const command = { type: 'assign', lesson, own: false, title: null, until: null };
  await ask(driver, 'teacher', 'teach', { id: 'command-assign', command });
  return code;
}

/** Plays the first `roles` roles of the first assignment. The client `teacher` must have entered the class. */
export async function doHomework(driver: Driver, code: string, roles = Infinity): Promise<Homework> {
  const { assignment: card } = await ask<{ assignment: Card }>(driver, 'program', 'assignment', {
    code,
    assignment: 1,
  });
  for (const role of card.seats.slice(0, roles)) await play(driver, code, role, card.lesson.questions);
  const { attempts } = await ask<{ attempts: AttemptView[] }>(driver, 'teacher', 'results', { assignment: 1 });
  const results = attempts.map(({ role, result }) => {
    if (result === null) throw new Error(`The attempt as ${role} never ended.`);
    const { outcome, goals, answers, broken } = result;
    return [role, { outcome, goals, answers, broken }] as const;
  });
  return { card, results: Object.fromEntries(results) };
}

async function play(
  driver: Driver,
  code: string,
  role: Seat | 'red',
  questions: readonly FixedQuestion[],
): Promise<void> {
  const token = tokenOf(`${code}-${role}`);
  const attempt = { code, assignment: 1, name: `Student ${role}`, role, token };
  const { code: roomCode } = await ask<{ code: string }>(driver, 'program', 'attempt', attempt);
  const entry = { code: roomCode, token, session: null, have: 0 };
  const entered = await ask<{ room: RoomView; log: Log }>(driver, 'program', 'enter', entry);
  let { room } = entered;
  const events = [...entered.log.events];
  const view = role === 'red' ? null : newView(room.game?.header as PlayerHeader, role);
  const answered = new Set<number>();
  let commands = 0;
  let read = 0;
  let quiet = 0;

  const perform = async (request: string, payload: unknown) => {
    const { answer, frames, views } = await driver.perform({ who: 'program', request, payload });
    const logs = [(answer as { log?: unknown } | undefined)?.log, ...(frames?.['program']?.['log'] ?? []).flat()];
    for (const log of logs as (Log | null | undefined)[])
      log?.events.forEach((event, i) => (events[log.from + i] = event));
    room = (views?.['program']?.[roomCode] as RoomView | undefined) ?? room;
  };
  const send = (request: string, command: object) => perform(request, { id: `command-${(commands += 1)}`, command });

  for (let second = 0; room.phase === 'playing'; second += 1) {
    if (second > 2 * LONGEST_SECONDS) throw new Error(`The attempt as ${role} does not end.`);
    const news = events.slice(read);
    read = events.length;
    quiet = news.length > 0 ? 0 : quiet + 1;
    if (view === null) {
      for (const { type, letter, copy } of news as readonly Readonly<Record<string, unknown>>[])
        if (type === 'departed') await send('act', { type: 'capture', letter, copy });
    } else {
      for (const event of news) viewEvent(view, event);
      for (const [question, { at, ask: what }] of questions.entries()) {
        if (answered.has(question) || !hasSeenEvent(view, at)) continue;
        answered.add(question);
        await send('arrange', { type: 'reply', question, answer: honestAnswer(view, what) });
      }
      const move = nextMove(view, room, second * 1000);
      if (move !== null) await send('act', move);
    }
    if (second === LONGEST_SECONDS || (view !== null && quiet === QUIET_SECONDS))
      await send('act', { type: 'dawn', within: 500 });
    await perform('wait', 1000);
  }
  await perform('wait', 1000);
}

/** Follows the script if the lesson shows one, and otherwise the protocol, or the order to break it. */
function nextMove(view: PlayerView, { you: { part } }: RoomView, now: number): object | null {
  const cue = part?.cues[part.done] as ScriptCue | undefined;
  // Among five armies, two officers have already used a number that this one can't know of.
  const temper = { wish: view.header.wish ?? '06:00', patience: 15_000, used: view.header.armies === 5 ? 2 : 0 };
  if (cue !== undefined && cue.do.type !== 'answer' && part?.due === true) return commandFor(view, cue.do);
  if (isAcceptor(view.seat)) {
    const [letter] = unansweredRequests(view);
    if (letter === undefined || cue?.do.type !== 'answer' || !matchesLetter(cue.do.letter, letter))
      return generalBot(view);
    return part?.due === true ? { type: 'answer', re: letter.id, entry: cue.do.entry, reply: cue.do.reply } : null;
  }
  // The other officers' stories begin after the first one's.
  if (cue !== undefined || (view.seat !== 'P1' && now < temper.patience)) return null;
  return part?.breaks ? officerBot(view, { ...temper, stubborn: true }, now) : honestBot(view, temper, now);
}

function honestAnswer(view: PlayerView, what: FixedQuestion['ask']): unknown {
  const { answer, reason } = fixedAnswerKey(view, what);
  if (what === 'known') return answer ? [view.seat] : [];
  // The release didn't give credit for what an officer without rivals can deduce.
  return reason.code === 'no-rivals' && what !== 'you-know' ? null : answer;
}
