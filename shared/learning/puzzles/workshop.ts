/** What a protocol supplies for its workshop, how designs are written down, and how a server judges one. */
import type { Model, Types } from './part.ts';
import { runSearch, searchForWin } from './search.ts';

/** One choice for each line of a protocol. In a draft, a line that is left out is blank. */
export type Design = Readonly<Partial<Record<string, string>>>;
export type DesignChoices = Readonly<Partial<Record<string, readonly string[]>>>;

export interface DesignSpace<D extends Design = Design> {
  readonly textbook: D;
  readonly choices: DesignChoices;
}

export interface WorkshopDemands {
  /** The lines that can't be changed. All the others start blank. */
  readonly locked: Design;
  /** How many generals may be down while the design must still make progress. */
  readonly down: 0 | 1;
}

/** A design passes if the red army can win neither of two challenges. */
export interface Workshop<T extends Types = Types, D extends Design = Design> extends DesignSpace<D> {
  readonly model: Model<T>;
  /** For each of the outline's `workshops`. */
  readonly demands: Readonly<Record<string, WorkshopDemands>>;
  /** The challenge of making the armies disagree. */
  readonly attackOn: (design: D) => T['challenge'];
  /** A win of that challenge that needs no search. There may be a shorter one. */
  readonly storedAttack?: (attack: T['challenge']) => readonly T['move'][] | undefined;
  /** The challenge of reaching a position from which a fresh round decides nothing. */
  readonly outageOf: (attack: T['challenge'], down: WorkshopDemands['down']) => T['challenge'];
  /** The positions of a fresh round that starts at `from`. If any such round fails, it is a failing one. */
  readonly freshRound: (
    outage: T['challenge'],
    from: T['position'],
    down: WorkshopDemands['down'],
  ) => readonly T['position'][];
  /** The line of the design that a winning attack exploits, in either challenge. */
  readonly lineAtFault: (design: D, challenge: T['challenge'], win: readonly T['move'][]) => string | undefined;
}

export const hasChoice = (choices: DesignChoices, line: string, choice = ''): boolean =>
  Object.hasOwn(choices, line) && choices[line]?.includes(choice) === true;

export function changedLines<D extends Design>(textbook: D, design: D): readonly (keyof D & string)[] {
  return Object.keys(textbook).filter((line) => design[line] !== textbook[line]);
}

export const keepsLocks = ({ locked }: WorkshopDemands, design: Design): boolean =>
  changedLines(locked, design).length === 0;

/** The lines that differ from the textbook, as in `ask=3,quorum=1`. */
export function writeDesign({ textbook }: DesignSpace, design: Design): string {
  return changedLines(textbook, design)
    .map((line) => `${line}=${design[line]}`)
    .join();
}

/** `faults` are the parts that name no choice, or a line for the second time. The rest is used. */
export function readDesign<D extends Design>(
  { textbook, choices }: DesignSpace<D>,
  text: string,
): { design: D; faults: readonly string[] } {
  const read = new Map<string, string>();
  const faults: string[] = [];
  for (const part of text.split(',').filter((one) => one.trim() !== '')) {
    const [line = '', choice = '', ...rest] = part.split('=').map((word) => word.trim());
    if (rest.length > 0 || read.has(line) || !hasChoice(choices, line, choice)) faults.push(part.trim());
    else read.set(line, choice);
  }
  return { design: { ...textbook, ...Object.fromEntries(read) }, faults };
}

/** Whether this text is a design that the task allows and that passes. It may search for seconds, so quick tests go first. */
export function designPasses(workshop: Workshop, task: string, text: string): boolean {
  const demands = workshop.demands[task];
  const { design, faults } = readDesign(workshop, text);
  if (demands === undefined || faults.length > 0 || !keepsLocks(demands, design)) return false;
  const attack = workshop.attackOn(design);
  const holds = (challenge: object): boolean => runSearch(searchForWin(workshop.model, challenge)).kind === 'none';
  return (
    workshop.storedAttack?.(attack) === undefined && holds(workshop.outageOf(attack, demands.down)) && holds(attack)
  );
}
