/** Prints a benchmark's results against its targets. */

/**
 * A count, a size, a figure in simulated time, a ratio to a baseline from the same run, or a wait that a user would notice.
 * No other figure holds on every machine.
 */
export interface Target {
  readonly least?: number;
  readonly most?: number;
  /** What the figure means, and why the target is where it is. */
  readonly about: string;
}

/** The keys are paths into the results, such as `cold.painted`. A `*` stands for every key at its place. */
export type Targets = Readonly<Record<string, Target>>;

function figuresAt(results: unknown, [key, ...rest]: readonly string[]): readonly number[] {
  if (key === undefined) return typeof results === 'number' ? [results] : [];
  if (typeof results !== 'object' || results === null) return [];
  const parts: unknown[] = key === '*' ? Object.values(results) : [Reflect.get(results, key)];
  return parts.flatMap((part) => figuresAt(part, rest));
}

function limitWords({ least, most }: Target): string {
  if (least === undefined) return `at most ${most}`;
  return most === undefined ? `at least ${least}` : `${least} to ${most}`;
}

export function targetLines(results: object, targets: Targets): readonly string[] {
  return Object.entries(targets).map(([path, target]) => {
    const { least = -Infinity, most = Infinity, about } = target;
    const figures = figuresAt(results, path.split('.'));
    const isMet = figures.every((figure) => figure >= least && figure <= most);
    const verdict = figures.length === 0 ? 'not measured' : `${figures.join(', ')}, ${isMet ? 'met' : 'MISSED'}`;
    return `${path} (${limitWords(target)}): ${verdict}\n    ${about}`;
  });
}

/** The results come last, as one line of JSON. */
export function report(results: object, targets: Targets): void {
  console.log(['Targets', ...targetLines(results, targets)].join('\n'));
  console.log(JSON.stringify(results));
}
