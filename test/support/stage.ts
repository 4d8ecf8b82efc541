/** Plays the games of lessons: like `playWithBots`, with a cue for whoever has a part. */
import { honestBot } from '#shared/protocols/paxos/play/bots/honest-bot.ts';
import { scriptBotMove } from '#shared/protocols/paxos/lessons/scripts/script-bot.ts';
import type { ChooseCommand } from '#shared/engine/game/commands.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import { nextDeadline } from '#shared/engine/game/delivery.ts';
import {
  advanceScripts,
  isScriptOver,
  newProgressBySeat,
  type ProgressBySeat,
} from '#shared/protocols/paxos/lessons/scripts/script-progress.ts';
import type { LessonScript } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import { hasEnded } from '#shared/engine/game/state.ts';
import { armyOf, isAcceptor, seatsOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { act, take, viewOf, direct, playPrologue, type Play } from './play.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

export interface StageTable {
  /** Which seats bots play; all by default. */
  readonly seats?: readonly Seat[];
  /** In a scene: a person who does what the prompts ask and answers every question correctly. */
  readonly person?: Seat;
  /** Somebody else, asked before the bots whenever something may have changed. True where it acted. */
  readonly first?: (play: Play, parts: ProgressBySeat, now: number) => boolean;
  /** The game times at which `first` wants to be asked. With any of them ahead, the clock skips the idle seconds. */
  readonly wakes?: () => readonly number[];
  /** Milliseconds of game time after which the host ends the game. */
  readonly until?: number;
  /** How long a bot thinks before an act, in milliseconds of game time; asked anew each time. */
  readonly pace?: number | ((seat: Seat) => number);
  /** How long an officer waits for answers where its part does not say, and before its first word. */
  readonly patience?: (seat: Seat) => number;
  readonly begins?: (seat: Seat) => number;
  /** People have all seats: where they are guided, officers do what the page advises once their parts are over. */
  readonly people?: boolean;
}

export function playStage(play: Play, table: StageTable = {}): ProgressBySeat {
  const { header, state, events } = play;
  const { seats = seatsOf(header.armies), first, until = 600_000, pace = 0 } = table;
  const parts = newProgressBySeat((header.stage ?? {}) as LessonScript);
  let followed = 0;
  const follow = (): void => {
    for (; followed < events.length; followed += 1) {
      const event = events[followed];
      if (event) advanceScripts(parts, event, (id) => letterOf(state.referee.messages, id));
    }
  };
  /** Who thinks, and until when. */
  const thinking = new Map<Seat, number>();
  const apply = (event: GameEvent): void => take(play, event);
  const { scene } = state;
  playPrologue(state, apply);
  let now = state.at;
  for (const seat of scene === null ? [] : seatsOf(header.armies)) {
    const bot = seats.includes(seat) && seat !== table.person;
    act(play, { type: 'seat', seat, player: bot ? null : `m${seat}`, bot }, { role: 'room' }, now);
  }
  while (now < until && !hasEnded(state)) {
    direct(state, now, apply);
    if (hasEnded(state)) break;
    follow();
    if (first?.(play, parts, now) === true) continue;
    const acted = seats.some((seat) => {
      const command = commandOf(play, parts, seat, now, table);
      if (command === null) {
        thinking.delete(seat);
        return false;
      }
      if (!thinking.has(seat)) thinking.set(seat, now + (typeof pace === 'number' ? pace : pace(seat)));
      if ((thinking.get(seat) ?? 0) > now) return false;
      thinking.delete(seat);
      const refused = act(play, command, { role: 'player', seat }, now);
      if (refused !== null) throw new Error(`${seat} was refused ${JSON.stringify(command)}: ${refused}`);
      return true;
    });
    if (acted) continue;
    const next = nextDeadline(state);
    const wakes = table.wakes?.().filter((at) => at > now) ?? [];
    const glance = scene !== null && wakes.length > 0 ? Infinity : now + 1000;
    now = Math.max(now + 1, Math.min(next ?? Infinity, glance, ...wakes, ...thinking.values()));
    act(play, { type: 'arrive' }, { role: 'clock' }, now);
    if (scene === null && next === null && seats.every((seat) => viewOf(play, seat).order !== undefined)) break;
  }
  act(play, { type: 'end' }, { role: 'host' }, now);
  follow();
  return parts;
}

function commandOf(
  play: Play,
  parts: ProgressBySeat,
  seat: Seat,
  now: number,
  { patience, begins, person, people = false }: StageTable,
): PlayerCommand | ChooseCommand | null {
  const view = viewOf(play, seat);
  const { scene } = play.state;
  if (scene !== null) {
    const key = seat === person ? cuedQuestion(protocolIn(PROTOCOLS, view.header), view)?.key : undefined;
    if (key !== undefined) return { type: 'choose', step: scene.index, option: key };
    return seat === person ? promptedMove(view) : null;
  }
  const part = parts.get(seat);
  const isFree = part === undefined || (isScriptOver(part) && part.plan.then !== 'rest');
  if (people && isFree && view.header.level === 'guided' && !isAcceptor(seat)) return adviceForOfficer(view, now, true);
  const wish = play.header.wishes[seat as Proposer] ?? '06:00';
  const waits = part?.plan.patience ?? patience?.(seat) ?? 25_000 + 9000 * armyOf(seat);
  const temper = { wish, patience: waits, used: part?.plan.used ?? 0 };
  if (part !== undefined) return scriptBotMove(view, part, temper, now);
  const silent = !isAcceptor(seat) && view.proposer.highest === 0 && view.knowledge.told.size === 0;
  return silent && now < (begins?.(seat) ?? 0) ? null : honestBot(view, temper, now);
}
