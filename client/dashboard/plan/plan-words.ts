/** Texts for a class's plan. */
import { SLIDES, type Slide } from '../../../shared/class/plan.ts';
import type { OldKind as StepKind, OldStep as PlanStep, PlanView, WallScene } from '../../../shared/compat/views.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import { m } from '../../i18n/generated/messages.js';
import { titleWith } from '../lessons/lesson-titles.ts';

export const STEP_NAMES: Readonly<Record<StepKind, () => string>> = {
  arrive: m.plan_arrive,
  brief: m.plan_brief,
  'warm-up': m.plan_warm_up,
  missions: m.plan_missions,
  discuss: m.plan_discuss,
  ticket: m.plan_ticket,
  sit: m.plan_sit,
  play: m.plan_play,
  ask: m.plan_ask,
  'look-back': m.plan_look,
  end: m.plan_end,
};

export function slideOf({ slide }: Pick<PlanView, 'slide'>): Slide {
  return SLIDES[slide] ?? SLIDES[0];
}

/** Names of the wall's scenes. */
export const SCENE_NAMES: Readonly<Record<WallScene, () => string>> = {
  code: m.plan_wall_code,
  seats: m.plan_wall_seats,
  game: m.plan_wall_game,
  question: m.plan_wall_game,
  result: m.plan_wall_game,
  replay: m.plan_wall_replay,
  end: m.plan_wall_end,
  rooms: m.plan_wall_rooms,
  brief: m.plan_wall_brief,
  'warm-up': m.plan_warm_up,
  missions: m.plan_missions,
  discuss: m.plan_discuss,
  ticket: m.plan_wall_ticket,
};

/** The text below a step's name; empty if the name is enough. */
export function stepWords({ kind, lesson }: PlanStep, ofClass: DeskView['lessons']): string {
  switch (kind) {
    case 'brief':
      return m.plan_brief_words();
    case 'warm-up':
      return m.plan_warm_up_words();
    case 'missions':
      return m.plan_missions_words();
    case 'discuss':
      return m.plan_discuss_words();
    case 'ticket':
      return m.plan_ticket_words();
    case 'play':
      if (lesson === undefined) return m.plan_play_free();
      return lesson === null ? m.plan_play_all() : titleWith(lesson, ofClass);
    case 'ask':
      return m.plan_ask_words();
    case 'look-back':
      return m.plan_look_words();
    case 'end':
      return m.plan_end_words();
    case 'arrive':
    case 'sit':
      return '';
  }
}
