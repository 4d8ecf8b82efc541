/**
 * Why agreement broke: the chain of acts from a blamed act to a chosen pair. An act follows from the letters that
 * caused it. A general's act also follows from its own notebook.
 */
import type { ChosenPair, Verdict } from '../judge/verdict.ts';
import type { Violation } from '../finding.ts';
import type { SentLetter } from '../events.ts';
import { causeOf } from '../rules.ts';
import type { Acceptor } from '../../../engine/game/seats.ts';
import type { SessionIndex } from './session-index.ts';
import { countUpTo } from '../../../engine/replay/value-timeline.ts';

export interface Chain {
  readonly blamed: Violation;
  /** The chosen pair that the blamed act led to. */
  readonly pair: ChosenPair;
  /** Seqs of acts: a vote for the pair first, the blamed act last. An officer's act is the letter that was answered. */
  readonly acts: readonly number[];
}

/** For a broken agreement: one chain for each blamed act, in the order of `blame`. */
export function chainsOf(index: SessionIndex, { chosen, blame }: Pick<Verdict, 'chosen' | 'blame'>): readonly Chain[] {
  const causes = causesIn(index);
  // If both values are equally near, prefer the later one. It should not have been chosen.
  const pairs = firstOfEachValue(chosen).reverse();
  return blame.flatMap((blamed) => {
    const lies = isInNotebook(index, blamed);
    const chains = [false, true].flatMap((alsoOwn) =>
      pairs.flatMap((pair): Chain[] => {
        const votes = votesFor(index, pair);
        const acts = lies
          ? wayToNotebook(causes, votes, blamed.seq, alsoOwn)
          : wayBack(causes, votes, blamed.seq, alsoOwn);
        if (acts === null) return [];
        return [{ blamed, pair, acts: acts.map((act, i) => letterOf(act, causes.get(acts[i - 1] ?? 0))) }];
      }),
    );
    const last = pairs[0];
    return chains[0] ?? (last === undefined ? [] : [{ blamed, pair: last, acts: [blamed.seq] }]);
  });
}

/** A pair that was written without a letter (G7) counts, too. A second vote under one number does not. */
function isInNotebook({ seqs, seen }: SessionIndex, { rule, seq }: Violation): boolean {
  return causeOf(rule) === 'notebook' || (rule === 'G7' && seen[countUpTo(seqs, seq) - 1]?.vote === null);
}

/** The pair with which each value was chosen first. */
export function firstOfEachValue(chosen: readonly ChosenPair[]): ChosenPair[] {
  return chosen.filter(({ value }, i) => chosen.findIndex((other) => other.value === value) === i);
}

/** The votes of the pair's quorum, with the deciding vote first. */
function votesFor({ drawing }: SessionIndex, { seq }: ChosenPair): readonly number[] {
  const mark = drawing.chosen.find((each) => each.seq === seq);
  return mark === undefined ? [seq] : mark.quorum.map((vote) => vote.seq).reverse();
}

interface Cause {
  /** The acts that wrote the letters from which this one followed. */
  readonly letters: readonly number[];
  /** The general's previous act. */
  readonly own: number | null;
  /** For a reply, the event that sent this general's own letter of the officer's act. */
  readonly request?: number | undefined;
}
type Causes = ReadonlyMap<number, Cause>;

const NO_CAUSE: Cause = { letters: [], own: null };

/** Of an officer's equal letters, the one that the effect answers. */
const letterOf = (act: number, effect: Cause = NO_CAUSE): number =>
  effect.letters.includes(act) ? (effect.request ?? act) : act;

function causesIn({ events, drawing }: SessionIndex): Causes {
  const causes = new Map<number, Cause>();
  /** Maps a letter's id to the act that sent it. */
  const writers = new Map<string, number>();
  /** Maps an officer and a ballot number to the acts whose promises have arrived. */
  const promises = new Map<string, number[]>();
  const promised = new Map<string, string>();
  const lastOf = new Map<Acceptor, number>();
  /** Equal letters to several generals count as one act. The first letter represents it. */
  const proposals = new Map<string, number>();
  for (const event of events) {
    const { seq } = event;
    if (event.type === 'sent') {
      const { letter } = event;
      const act = proposals.get(saidIn(letter)) ?? seq;
      proposals.set(saidIn(letter), act);
      writers.set(letter.id, act);
      if (act !== seq || letter.kind !== 'accept') continue;
      causes.set(seq, { letters: [...(promises.get(`${letter.from} ${letter.n}`) ?? [])], own: null });
    } else if (event.type === 'answered' || event.type === 'wrote') {
      const asked = event.type === 'answered' ? writers.get(event.re) : undefined;
      const request = event.type === 'answered' ? drawing.posted.get(event.re)?.seq : undefined;
      causes.set(seq, { request, letters: asked === undefined ? [] : [asked], own: lastOf.get(event.by) ?? null });
      lastOf.set(event.by, seq);
      if (event.type === 'wrote' || event.reply === null) continue;
      const { id, kind, to, n } = event.reply;
      writers.set(id, seq);
      if (kind === 'promise') promised.set(id, `${to} ${n}`);
    } else if (event.type === 'delivered') {
      const way = promised.get(event.letter);
      const writer = writers.get(event.letter);
      if (way === undefined || writer === undefined) continue;
      const arrived = promises.get(way);
      if (arrived) arrived.push(writer);
      else promises.set(way, [writer]);
    }
  }
  return causes;
}

function saidIn(letter: SentLetter): string {
  return letter.kind === 'announce' ? letter.id : `${letter.from} ${letter.n} ${'value' in letter ? letter.value : ''}`;
}

/** The shortest path from any act in `from` back to `to`. Null if there is none. */
function wayBack(causes: Causes, from: readonly number[], to: number, alsoOwn: boolean): readonly number[] | null {
  const cameFrom = new Map<number, number | null>(from.map((seq) => [seq, null]));
  // A Map's iterator also visits entries that are added during the loop.
  for (const seq of cameFrom.keys()) {
    if (seq === to) break;
    const { letters, own } = causes.get(seq) ?? NO_CAUSE;
    for (const cause of alsoOwn && own !== null ? [...letters, own] : letters) {
      if (!cameFrom.has(cause)) cameFrom.set(cause, seq);
    }
  }
  if (!cameFrom.has(to)) return null;
  const way: number[] = [];
  for (let at: number | null = to; at !== null; at = cameFrom.get(at) ?? null) way.unshift(at);
  return way;
}

/** The path to the first act that followed a wrong notebook entry, and from there to the entry. */
function wayToNotebook(
  causes: Causes,
  from: readonly number[],
  to: number,
  alsoOwn: boolean,
): readonly number[] | null {
  for (const [seq, { own }] of causes) {
    if (own !== to) continue;
    const way = wayBack(causes, from, seq, alsoOwn);
    if (way !== null) return [...way, to];
  }
  return null;
}
