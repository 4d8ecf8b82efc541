import type { Actor, Command } from '../../engine/game/commands.ts';
import { decide } from '../../engine/game/decide.ts';
import { nextArrival } from '../../engine/game/delivery.ts';
import type { GameEvent } from '../../engine/game/events.ts';
import { evolve, newGame } from '../../engine/game/evolve.ts';
import type { SessionRecord } from '../../engine/game/record.ts';
import { directScene, playPrologue } from '../../engine/game/scene/director.ts';
import { hasEnded, type GameState } from '../../engine/game/state.ts';
import { gameHeader } from '../../engine/room/settings.ts';
import type { Lesson } from './lesson.ts';
import { lessonRoomSettings } from './settings-of.ts';
import type { Protocol } from '../../engine/game/protocol.ts';
import type { WithLessons } from './part.ts';

/**
 * Plays without random network faults, and stops at a `play` step, which depends on chance. `watch` sees each event
 * before it is applied, and returns false to stop soon after.
 */
export function playByBots(
  protocol: Protocol & WithLessons,
  lesson: Lesson,
  watch: (state: GameState, event: GameEvent) => boolean = () => true,
): SessionRecord {
  const valley = { ...lesson.valley, capture: 0, delay: 0, copy: 0 };
  const settings = lessonRoomSettings(protocol, { ...lesson, valley, night: null }, false);
  const header = gameHeader(protocol.outline, settings, `bots-${lesson.id}`, 'rehearsal');
  const state = newGame(protocol, header);
  const events: GameEvent[] = [];
  let goesOn = true as boolean;

  const apply = (event: GameEvent): void => {
    if (!watch(state, event)) goesOn = false;
    evolve(protocol, state, event);
    events.push(event);
  };
  const act = (command: Command, actor: Actor, at: number): void => {
    const decision = decide(protocol, state, command, actor, at);
    if (decision.ok) decision.events.forEach(apply);
  };

  playPrologue(protocol, state, apply);
  for (const seat of protocol.outline.seats(lesson.armies)) {
    act({ type: 'seat', seat, player: null, bot: true }, { role: 'room' }, 0);
  }
  for (;;) {
    directScene(protocol, state, state.at, apply);
    const due = nextArrival(state);
    if (due === null || hasEnded(state) || !goesOn || state.scene?.step?.do === 'play') return { header, events };
    act({ type: 'arrive' }, { role: 'clock' }, due);
  }
}
