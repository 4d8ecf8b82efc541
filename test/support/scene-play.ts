/** Plays a scene of any protocol on a simulated clock. The director plays the bots, and `first` plays the people. */
import type { Actor, Command } from '#shared/engine/game/commands.ts';
import { decide } from '#shared/engine/game/decide.ts';
import { nextDeadline } from '#shared/engine/game/delivery.ts';
import type { GameEvent } from '#shared/engine/game/events.ts';
import { evolve, newGame } from '#shared/engine/game/evolve.ts';
import type { GameHeader } from '#shared/engine/game/header.ts';
import { directScene, playPrologue } from '#shared/engine/game/scene/director.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { hasEnded, type GameState } from '#shared/engine/game/state.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

export interface ScenePlay {
  readonly header: GameHeader;
  readonly state: GameState;
  readonly events: GameEvent[];
  readonly views: ReadonlyMap<Seat, PlayerView>;
}

interface Table {
  /** The seats that bots play. */
  readonly seats: readonly Seat[];
  readonly until: number;
  /** The game times at which people want to move. */
  readonly wakes: () => readonly number[];
  /** Lets a person move, and returns whether one did. */
  readonly first: (play: ScenePlay, parts: ReadonlyMap<Seat, never>, now: number) => boolean;
}

const take = (play: ScenePlay) => (event: GameEvent) => {
  evolve(protocolIn(PROTOCOLS, play.header), play.state, event);
  play.events.push(event);
};

/** Returns the code of the refusal, or null. */
export function actInScene(play: ScenePlay, command: Command, actor: Actor, at: number): string | null {
  const decision = decide(protocolIn(PROTOCOLS, play.header), play.state, command, actor, at);
  if (!decision.ok) return decision.refusal.code;
  decision.events.forEach(take(play));
  return null;
}

export function playScene(lesson: Lesson, seed: number, { seats, until, wakes, first }: Table) {
  const protocol = protocolIn(PROTOCOLS, lesson);
  const header = gameHeader(
    protocolIn(PROTOCOLS, lesson).outline,
    lessonRoomSettings(protocolIn(PROTOCOLS, lesson), lesson, false),
    `lesson-${lesson.id}-${seed}`,
    `seed of ${lesson.id} ${seed}`,
  );
  const state = newGame(protocol, header);
  const play: ScenePlay = { header, state, events: [], views: state.scene?.views ?? new Map() };
  playPrologue(protocol, state, take(play));
  let now = state.at;
  for (const seat of protocol.outline.seats(lesson.armies)) {
    const bot = seats.includes(seat);
    actInScene(play, { type: 'seat', seat, player: bot ? null : seat, bot }, { role: 'room' }, now);
  }
  while (!hasEnded(state) && now < until) {
    directScene(protocol, state, now, take(play));
    if (hasEnded(state) || first(play, new Map<Seat, never>(), now)) continue;
    now = Math.min(until, nextDeadline(state) ?? until, ...wakes().filter((due) => due > now));
    // People notice how long they have waited before anything arrives.
    first(play, new Map<Seat, never>(), now);
    actInScene(play, { type: 'arrive' }, { role: 'clock' }, now);
  }
  actInScene(play, { type: 'end' }, { role: 'host' }, now);
  return { play, verdict: protocol.judge(play) };
}
