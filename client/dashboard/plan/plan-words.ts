/** Texts for a class's plan. */
import { SLIDES, type PlanStep, type Slide, type StepKind, type WallScene } from '../../../shared/class/plan.ts';
import type { DeskView, PlanView } from '../../../shared/wire/class-view.ts';
import { m } from '../../i18n/generated/messages.js';
import type { IconName } from '../../parts/drawings.ts';
import { votedWords } from '../../words/discussion.ts';
import { titleWith } from '../lessons/lesson-titles.ts';
import type { NextPress } from './next-press.ts';
import { classPart } from '../../class/load-parts.ts';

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

export interface PressWords {
  readonly name: string;
  readonly hint: string;
  readonly icon: IconName;
}

/** The texts and icon of the Next button. */
export function pressWords(
  { does }: NextPress,
  { plan, discussion, students, lessons, settings }: DeskView,
): PressWords {
  switch (does) {
    case 'arrive':
      return { name: m.plan_arrive(), hint: '', icon: 'person' };
    case 'brief':
      return { name: m.plan_next_brief(), hint: m.plan_brief_words(), icon: 'eye' };
    case 'slide':
      return {
        name: m.plan_next_slide({ number: plan.slide + 2, count: SLIDES.length }),
        hint: classPart(settings.room, 'dashboard')?.lecture.slides[slideOf({ slide: plan.slide + 1 })].title() ?? '',
        icon: 'forward',
      };
    case 'warm-up':
      return { name: m.plan_next_warm_up(), hint: m.plan_warm_up_words(), icon: 'play' };
    case 'missions':
      return { name: m.plan_next_missions(), hint: m.plan_next_missions_hint(), icon: 'play' };
    case 'discuss':
      return { name: m.plan_next_discuss(), hint: m.plan_discuss_words(), icon: 'back' };
    case 'ticket':
      return { name: m.plan_next_ticket(), hint: m.plan_ticket_words(), icon: 'write' };
    case 'sit':
      return { name: m.plan_next_sit(), hint: m.plan_next_sit_hint(), icon: 'person' };
    case 'play': {
      const step = plan.steps[plan.at + 1];
      return { name: m.plan_next_play(), hint: step === undefined ? '' : stepWords(step, lessons), icon: 'play' };
    }
    case 'first-vote':
      return { name: m.plan_next_discuss(), hint: m.plan_discuss_words(), icon: 'ask' };
    case 'talk':
      return { name: m.discuss_next_talk(), hint: votedWords(discussion, students), icon: 'person' };
    case 'second-vote':
      return { name: m.discuss_next_vote(), hint: m.discuss_next_vote_hint(), icon: 'ask' };
    case 'revealed':
      return { name: m.discuss_next_reveal(), hint: votedWords(discussion, students), icon: 'eye' };
    case 'look-back':
      return { name: m.plan_next_look(), hint: m.plan_next_look_hint(), icon: 'back' };
    case 'end':
      return { name: m.plan_next_end(), hint: m.plan_next_end_hint(), icon: 'dawn' };
  }
}
