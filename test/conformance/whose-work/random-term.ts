/** The steps of a random term. Any of them can be left out, because a step that has nothing to act on does nothing. */
import { prngOf, type Prng } from '../../support/prng.ts';
import type { HomeworkKind } from './history.ts';
import { CONCEPTS } from './material.ts';

/** She is honest, and changes devices all the time. Her twin does the same work on one. */
export const HONEST = 'Hana';
export const TWIN = 'Tess';

/** She comes to every meeting and does nothing, because an activity in an empty room doesn't count. */
export const BYSTANDER = 'Zoe';

/** Nobody can tell a student's second device from an impostor's, so any device may type any of these names. */
const NAMES = ['Ana', 'Ana', 'Ana', 'Ana', 'Ben', 'Ben', 'Annie', 'Cy'] as const;
const RECORDS = [...NAMES, 'Ana (2)', 'Ben (2)'] as const;

export interface Effort {
  /** The step's homework, or else whatever the meeting has open. */
  readonly homework?: string;
  /** How many answers or puzzles are handed in, at most. */
  readonly amount: number;
  /** Which concepts or questions are answered correctly, or which puzzles are solved. */
  readonly knows: readonly boolean[];
}

export type Step =
  | { type: 'roster'; names: readonly string[] }
  | ({ type: 'work'; device: string; name: string; namesake?: boolean } & Effort)
  | ({ type: 'twins'; device: string } & Effort)
  | { type: 'pair'; device: string; to: string }
  | { type: 'sign-in'; name: string; mine?: boolean; device?: string }
  | { type: 'namesake' | 'leave' | 'approve' | 'let-in' | 'discard' | 'wrong-pin'; device: string }
  | { type: 'move'; device: string; to?: string }
  | { type: 'merge'; from: string; into: string }
  | { type: 'settle'; cell: number; counts?: number; isStale?: boolean }
  | { type: 'lock'; on: boolean }
  | { type: 'advance' | 'restart' }
  | { type: 'assign'; homework: string; kind: HomeworkKind; days: number; practice?: Record<string, string[]> }
  | { type: 'reschedule'; homework: string; days: number | null }
  | { type: 'extend'; homework: string; names: readonly string[]; days: number | null }
  | { type: 'pass'; days: number }
  | { type: 'outage'; minutes: number };

export type StepOf<Type extends Step['type']> = Step & { type: Type };

export interface Plan {
  readonly hasSections: boolean;
  readonly steps: readonly Step[];
}

/** The device that is a student's personal link. */
export const linkOf = (name: string): string => `${name}'s link`;

class Author {
  readonly #random: Prng;
  readonly #devices: { device: string; name: string }[] = [];
  readonly #homework: string[] = [];
  /** Each term has much of some kinds of incident and none of others, so that rare ones meet. */
  readonly #emphasis = new Map<number, number>();

  constructor(random: Prng) {
    this.#random = random;
  }

  #newDevice(name: string): string {
    const device = `${name} ${this.#devices.length + 1}`;
    this.#devices.push({ device, name });
    return device;
  }

  #usedDevice(name: string = this.#random.pick(NAMES)): string {
    return this.#random.pickFrom(this.#devices.filter((one) => one.name === name))?.device ?? this.#newDevice(name);
  }

  #anyDevice(name: string): string {
    if (this.#random.chance(0.15)) return linkOf(name);
    return this.#random.chance(0.35) ? this.#newDevice(name) : this.#usedDevice(name);
  }

  #recentHomework(): string {
    return this.#random.pickFrom(this.#homework.slice(-2)) ?? 'none';
  }

  #effort(isAtHome: boolean): Effort {
    const random = this.#random;
    const knows = Array.from({ length: 5 }, () => random.chance(0.6));
    return { ...(isAtHome && { homework: this.#recentHomework() }), amount: random.pick([0, 1, 2, 4, 6, 6]), knows };
  }

  work(isAtHome: boolean): Step {
    if (this.#random.chance(0.2)) {
      return { type: 'twins', device: this.#anyDevice(HONEST), ...this.#effort(isAtHome), amount: 6 };
    }
    const name = this.#random.pick(NAMES);
    const namesake = this.#random.chance(0.04);
    return {
      type: 'work',
      device: this.#anyDevice(name),
      name,
      ...this.#effort(isAtHome),
      ...(namesake && { namesake }),
    };
  }

  assign(): Step {
    const random = this.#random;
    const homework = `homework ${this.#homework.length + 1}`;
    this.#homework.push(homework);
    const kind = random.pick(['mastery', 'mastery', 'one-attempt', 'one-attempt', 'own', 'puzzles', 'lesson']);
    const step = { type: 'assign', homework, kind, days: random.pick([0, 2, 6, 9]) } as const;
    if (kind !== 'mastery' || random.chance(0.5)) return step;
    const some = (): string[] => CONCEPTS.filter(() => random.chance(0.6));
    const twins = some();
    return { ...step, practice: { Ana: some(), Ben: some(), Annie: some(), [HONEST]: twins, [TWIN]: twins } };
  }

  /** Anything but work, a meeting's next step or new homework. */
  incident(): Step {
    const random = this.#random;
    const name = random.pick([...NAMES, HONEST, HONEST]);
    const mine = name === HONEST ? random.pick([true, undefined]) : random.pick([true, false, false, undefined]);
    const days = random.pick([0, 2, 2, 9, null]);
    const homework = this.#recentHomework();
    const names = name === HONEST ? [HONEST, TWIN] : [name];
    const choices: [number, () => Step][] = [
      [5, () => ({ type: 'pair', to: this.#anyDevice(name), device: this.#anyDevice(name) })],
      [1, () => ({ type: 'pair', to: this.#usedDevice(), device: this.#usedDevice() })],
      [4, () => ({ type: 'sign-in', name, mine, ...(random.chance(0.3) && { device: this.#usedDevice(name) }) })],
      [2, () => ({ type: 'namesake', device: this.#usedDevice() })],
      [
        5,
        () => ({
          type: random.pick(['leave', 'approve', 'let-in', 'discard', 'wrong-pin']),
          device: this.#usedDevice(),
        }),
      ],
      [
        2,
        () => ({ type: 'move', device: this.#usedDevice(), ...(random.chance(0.6) && { to: random.pick(RECORDS) }) }),
      ],
      [2, () => ({ type: 'merge', from: random.pick(['Annie', ...RECORDS]), into: random.pick(RECORDS) })],
      [4, () => ({ type: 'settle', cell: random.between(0, 5), counts: random.pick([0, 1, 2, undefined]) })],
      [1, () => ({ type: 'settle', cell: random.between(0, 5), counts: 0, isStale: true })],
      [1, () => ({ type: 'lock', on: random.chance(0.6) })],
      [2, () => ({ type: 'roster', names: name === HONEST ? names : [random.pick(['Ana', 'Ben', 'Cy', 'Dev'])] })],
      [2, () => ({ type: 'reschedule', homework, days: random.chance(0.5) ? null : days })],
      [4, () => ({ type: 'extend', homework, names, days })],
      [3, () => ({ type: 'pass', days: random.pick([1, 3, 7]) })],
      [3, () => ({ type: 'outage', minutes: random.pick([10, 20, 1440, 3 * 1440, 12 * 1440]) })],
      [1, () => ({ type: 'restart' })],
    ];
    const emphasis = (i: number): number => this.#emphasis.getOrInsertComputed(i, () => random.pick([0, 1, 1, 4]));
    return random.pickFrom(choices.flatMap(([weight, make], i) => Array(weight * emphasis(i)).fill(make)))();
  }
}

export function randomTerm(seed: number): Plan {
  const random = prngOf(seed);
  const author = new Author(random);
  const hasRoster = random.chance(0.6);
  const hasSections = hasRoster && random.chance(0.3);
  const steps: Step[] = hasRoster ? [{ type: 'roster', names: ['Ana', 'Ben', HONEST, TWIN] }] : [];
  const fill = (count: number, inClass: number): void => {
    for (let i = 0; i < count; i += 1) {
      steps.push(random.chance(0.4) ? author.incident() : author.work(!random.chance(inClass)));
    }
  };
  for (let week = 0; week < 3; week += 1) {
    if (week === 0 || random.chance(0.6)) {
      for (const count of [2, 2, 7, 0]) {
        steps.push({ type: 'advance' });
        fill(count, 0.9);
      }
    }
    steps.push(author.assign());
    fill(9, 0.05);
    steps.push({ type: 'pass', days: random.pick([1, 3, 7]) });
    fill(5, 0.05);
  }
  return { hasSections, steps: [...steps, { type: 'pass', days: 10 }] };
}
