/** A lesson's desk shows only what has been taught, until the player asks for the rest. Any other desk shows everything. */
import { inCourseOrder } from '../../../shared/learning/course/course.ts';
import type { Outline } from '../../../shared/engine/game/outline.ts';
import { isAcceptor, type Seat } from '../../../shared/engine/game/seats.ts';
import type { Lesson } from '../../../shared/learning/lessons/lesson.ts';
import type { Lessons } from '../../../shared/learning/lessons/part.ts';
import type { DeskProps } from './desk-props.ts';

type Desk = Pick<DeskProps, 'lesson'> & { readonly play: { readonly seat: Seat } };

export class SimpleDesk {
  /** The player has asked for every control. */
  expanded = $state(false);
  readonly #desk: () => Desk;
  readonly #lessons: Lessons;
  readonly #outline: Outline;

  constructor(desk: () => Desk, lessons: Lessons, outline: Outline) {
    this.#desk = desk;
    this.#lessons = lessons;
    this.#outline = outline;
  }

  /** Some controls are put away. */
  get isOn(): boolean {
    return Boolean(this.#desk().lesson) && !this.expanded;
  }

  /** No earlier lesson of the course teaches a rule to this role. An instructor's own lesson comes after them all. */
  get isFirstSeat(): boolean {
    const { lesson, play } = this.#desk();
    const ordered = inCourseOrder(this.#lessons.builtIn);
    const place = ordered.findIndex(({ id }) => id === lesson?.id);
    return place !== -1 && !ordered.slice(0, place).some((earlier) => this.#teachesRule(earlier, play.seat));
  }

  #teachesRule({ seats: [role = 'red'], cards }: Lesson, seat: Seat): boolean {
    const isSameRole = role !== 'red' && isAcceptor(role) === isAcceptor(seat);
    return isSameRole && cards.some(({ cites }) => this.#outline.rules.some(({ id }) => id === cites));
  }
}
