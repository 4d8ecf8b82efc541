import type { PlayerHeader } from '#shared/engine/game/header.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import type { RoomModel } from '../model/room-model.svelte.ts';

type Start = Extract<RoomCommand, { type: 'start' }>;

/** Undefined after a battle, and after the story's last scene. */
export function sceneAfter(outline: Outline, { story }: PlayerHeader): string | undefined {
  const scenes: readonly string[] = outline.story?.scenes ?? [];
  return story === undefined ? undefined : scenes[scenes.indexOf(story) + 1];
}

/** Sets a game up and starts it, once. After an earlier game, friends who aren't ready get notice first. */
export function startGame(model: RoomModel, setUp: () => void, seating: Pick<Start, 'swap' | 'red'> = {}): void {
  if (model.pending.some(({ command }) => command.type === 'start')) return;
  setUp();
  void model.arrange({ type: 'start', ...seating, ...(model.view?.nextGame && { notice: true }) });
}
