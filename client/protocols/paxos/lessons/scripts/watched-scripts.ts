/** Follows the scripts of a version-1 lesson in a game that the dashboard watches. Without scripts, every seat is free. */
import { scriptBotMove } from '#shared/protocols/paxos/lessons/scripts/script-bot.ts';
import {
  answerCue,
  dueCue,
  advanceScripts,
  isScriptOver,
  newProgressBySeat,
  type ProgressBySeat,
} from '#shared/protocols/paxos/lessons/scripts/script-progress.ts';
import type { LessonScript } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { honestBot } from '#shared/protocols/paxos/play/bots/honest-bot.ts';
import type { OfficerBotOptions } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { RoomSettings } from '#shared/protocols/paxos/play/room-settings.ts';

export class WatchedScripts {
  readonly #parts: ProgressBySeat;
  /** The game time at which each seat's next scripted act became due. */
  readonly #since = new Map<Seat, number>();

  constructor(stage: RoomSettings['stage'] = {}) {
    this.#parts = newProgressBySeat(stage as LessonScript);
  }

  /** `find` knows every letter of the game up to this event, its own included. */
  follow(event: GameEvent, find: (id: string) => Letter | null): void {
    const before = new Map([...this.#parts].map(([seat, part]) => [seat, dueCue(part)]));
    advanceScripts(this.#parts, event, find);
    for (const [seat, part] of this.#parts) if (dueCue(part) !== before.get(seat)) this.#since.set(seat, event.at);
  }

  hasCues(seat: Seat): boolean {
    return (this.#parts.get(seat)?.cues.length ?? 0) > 0;
  }

  due(seat: Seat): { readonly isAnswer: boolean; readonly since: number } | null {
    const part = this.#parts.get(seat);
    const cue = part === undefined ? null : dueCue(part);
    return cue && { isAnswer: cue.do.type === 'answer', since: this.#since.get(seat) ?? 0 };
  }

  rests(seat: Seat): boolean {
    const part = this.#parts.get(seat);
    return part !== undefined && isScriptOver(part) && part.plan.then === 'rest';
  }

  /** Whether the script makes the letter's recipient wait before answering it. */
  delays(letter: Letter): boolean {
    const part = this.#parts.get(letter.to);
    return part !== undefined && answerCue(part, letter)?.due === false;
  }

  nextMove(view: PlayerView, temper: OfficerBotOptions, now: number): PlayerCommand | null {
    const part = this.#parts.get(view.seat);
    return part === undefined ? honestBot(view, temper, now) : scriptBotMove(view, part, temper, now);
  }
}
