/** The story's scenes as a room plays them: letter for letter, without the announcements and questions that lessons add. */
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { accept, BOTH_PREPARE, BOTH_PROPOSE, claim, LESSON_DEFAULTS, prepare } from '../lessons/ladder/notation.ts';
import type { StoryId } from '../outline.ts';
import type { SceneStep } from '../play/scene/scene.ts';
import type { RoomSettings } from '../play/room-settings.ts';

type Plot = Partial<RoomSettings>;

/** The settings for a scene of the story. The guided level blocks mistakes, because they would change the story. */
function plotOf(...steps: readonly SceneStep[]): Plot {
  const { acceptRule, tent, wishes } = LESSON_DEFAULTS;
  return { acceptRule, tent, wishes, level: 'guided', scene: { officers: ['P1', 'P2'], steps } };
}

const CROSSING = plotOf(
  ...BOTH_PREPARE,
  ...BOTH_PROPOSE,
  claim('P2', 'A2', 'A3'),
  prepare('P1', 'A1', 'A2'),
  accept('P1', 'A1', 'A2'),
  claim('P1'),
);

const PLOTS: Readonly<Record<StoryId, Plot>> = {
  'one-after-another': plotOf(prepare('P1'), accept('P1'), claim('P1'), prepare('P2'), claim('P2')),
  crossing: CROSSING,
  // Officer 1 has to be able to break a rule, so here the referee only warns.
  'stubborn-officer': { ...CROSSING, level: 'coached', stage: { P1: { breaks: 'O4' } } },
};

/** The story's settings. Only the messengers' speed is taken from the host's own settings. */
export function dealStory(story: StoryId, { walk }: RoomSettings['valley']): Plot {
  return { ...PLOTS[story], valley: { ...CALM_VALLEY, walk } };
}
