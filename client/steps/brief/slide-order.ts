/** The order of a briefing: each slide, and within an animated one each move. */
import { SLIDES } from '../../../shared/class/model/plan.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import { classPart } from '../../class/load-parts.ts';

export interface SlidePlace {
  readonly slide: number;
  readonly beat: number;
  /** The number of moves on this slide. */
  readonly beats: number;
  readonly title: string;
}

/** Where one click leads. Undefined beyond either end of the briefing. */
export function placeBeside({ settings, agenda }: DeskView, by: 1 | -1): SlidePlace | undefined {
  const slides = classPart(settings.room, 'dashboard')?.lecture.slides;
  const places = SLIDES.flatMap((name, slide) => {
    const [beats, title] = [slides?.[name].story?.moves.length ?? 0, slides?.[name].title() ?? ''];
    return Array.from({ length: beats + 1 }, (_, beat) => ({ slide, beat, beats, title }));
  });
  return places[places.findLastIndex(({ slide, beat }) => slide === agenda.slide && beat <= agenda.beat) + by];
}
