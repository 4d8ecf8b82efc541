/** What decided a finished game of two-phase commit, and whose letters mattered. The page has the words. */
import { acceptorsOf, isAcceptor, type Seat } from '../game/seats.ts';
import {
  arrivedBy,
  hitchInExchange,
  hitchOnRoad,
  lastCatch,
  mostTelling,
  trailsOf,
  type Hitch,
  type Trail,
} from '../replay/letter-trails.ts';
import type { SessionIndex } from '../replay/session-index.ts';
import { turningPoints } from '../replay/turning-points.ts';
import { starsOf, type Verdict } from './judge.ts';
import type { Decision, Letter, LetterKind } from './letters.ts';
import { OFFICER, type RuleId, type Violation } from './outline.ts';

/** `letters` are those that the moment is about. */
export type Point = { readonly seq: number; readonly letters: readonly Letter[] } & (
  | { readonly type: 'asked' }
  | { readonly type: 'yes'; readonly by: readonly Seat[] }
  | { readonly type: 'veto' | 'raid'; readonly seat: Seat }
  | { readonly type: 'decided'; readonly value: Decision }
  /** One general ends another's doubt. */
  | { readonly type: 'relayed'; readonly letter: Letter }
  | { readonly type: 'slip'; readonly slip: Violation }
  | { readonly type: 'hitch'; readonly hitch: Hitch<Letter> }
);

export interface Deed {
  readonly seat: Seat;
  readonly type: 'yes' | 'veto' | 'commit' | 'abort' | 'relayed';
}

export interface Facts {
  readonly points: readonly Point[];
  /** The general whose no reached the officer before the decision. */
  readonly veto: Seat | null;
  /** Why votes were missing when the officer decided, or at the end; or why the decision didn't reach everyone. */
  readonly hitches: readonly Hitch<Letter>[];
  readonly deeds: readonly Deed[];
}

const NOTEBOOK_RULES: ReadonlySet<RuleId> = new Set(['T6', 'T7', 'T8']);

/**
 * The move that split the armies. A guess that happened to match the officer's decision did no harm, and a move that
 * followed from a spoiled notebook is traced back to the move that spoiled it.
 */
export function fatalSlip({ broken, violations, decided }: Verdict): Violation | null {
  const end = Math.min(broken.atomicity ?? Infinity, broken.validity ?? Infinity);
  if (end === Infinity) return null;
  const unsafe = violations.filter(({ severity, seq }) => severity === 'unsafe' && seq <= end);
  const decision = decided[OFFICER]?.value;
  const isHarmless = ({ rule }: Violation): boolean =>
    NOTEBOOK_RULES.has(rule) ||
    (rule === 'T1' && broken.validity === null) ||
    (rule === 'T2' && decision === 'commit') ||
    (rule === 'T3' && decision === 'abort');
  const last = unsafe.findLast((one) => !isHarmless(one)) ?? unsafe.at(-1) ?? null;
  if (last === null || last.root) return last;
  return unsafe.findLast(({ by, rule, seq }) => by === last.by && seq < last.seq && NOTEBOOK_RULES.has(rule)) ?? last;
}

export function factsOf(index: SessionIndex, verdict: Verdict): Facts {
  const trails = trailsOf<Letter>(index);
  const decision = verdict.decided[OFFICER] ?? null;
  const votes = (kind: LetterKind) =>
    firstOfEach(trails.filter((one) => one.letter.kind === kind && arrivedBy(one, decision?.seq ?? Infinity)));
  const [yeses, [veto]] = [votes('yes'), votes('no')];
  const news = decisiveNews(trails, verdict);
  const hitches = hitchesIn(trails, verdict, veto === undefined ? yeses : null);
  const fatal = fatalSlip(verdict);

  const said = firstOfEach(trails.filter(({ letter }) => letter.kind === 'yes'));
  const relayed = news.filter(({ letter }) => isAcceptor(letter.from));
  const point = <const P extends object>(fields: P, seq: number, about: readonly Trail<Letter>[]) => ({
    ...fields,
    seq,
    letters: about.map(({ letter }) => letter),
  });
  const fromOfficer = (kind: LetterKind) =>
    firstOfEach(
      trails.filter(({ letter }) => letter.from === OFFICER && letter.kind === kind),
      'to',
    );
  const [prepares, lastYes] = [fromOfficer('prepare'), said.at(-1)];
  const sentAt = (seq: number) => trails.filter(({ sent }) => sent === seq);
  const points = turningPoints<Point>([
    ...(fatal === null ? [] : [point({ type: 'slip', slip: fatal }, fatal.seq, sentAt(fatal.seq))]),
    ...(decision ? [point({ type: 'decided', value: decision.value }, decision.seq, fromOfficer(decision.value))] : []),
    ...(veto ? [point({ type: 'veto', seat: veto.letter.from }, veto.sent, [veto])] : []),
    ...index.events
      .flatMap((event) => (event.type === 'crashed' ? [point({ type: 'raid', seat: event.seat }, event.seq, [])] : []))
      .filter(({ seat }, i, all) => all.findLastIndex((one) => one.seat === seat) === i)
      .slice(0, 2),
    ...[...hitches.filter(({ caught }) => caught), ...lastCatch(trails), ...hitches]
      .filter(({ type }) => type === 'captured' || type === 'unanswered')
      .slice(0, 1)
      .map((hitch): Point => ({ type: 'hitch', seq: hitch.seq, letters: [hitch.letter], hitch })),
    ...relayed.slice(0, 1).map((one) => point({ type: 'relayed', letter: one.letter }, one.arrived ?? one.sent, [one])),
    ...(lastYes ? [point({ type: 'yes', by: said.map(({ letter }) => letter.from).sort() }, lastYes.sent, said)] : []),
    ...prepares.slice(0, 1).map(({ sent }) => point({ type: 'asked' }, sent, prepares)),
  ]);

  const { violations } = verdict;
  const deed = (type: Deed['type']) => (trail: Trail<Letter>) =>
    violations.some(({ seq, severity }) => seq === trail.sent && severity === 'unsafe')
      ? []
      : [{ seat: trail.letter.from, type }];
  const isFair = !violations.some(({ by, severity }) => by === OFFICER && severity === 'unsafe');
  const led = decision !== null && isFair && news.some(({ letter }) => letter.from === OFFICER);
  const deeds: readonly Deed[] = [
    ...(decision?.value === 'commit' ? yeses.flatMap(deed('yes')) : veto ? deed('veto')(veto) : []),
    ...(led ? [{ seat: OFFICER, type: decision.value } as const] : []),
    ...firstOfEach(relayed).flatMap(deed('relayed')),
  ];
  return { points, veto: veto?.letter.from ?? null, hitches, deeds: starsOf(verdict).agreed ? deeds : [] };
}

function firstOfEach(trails: readonly Trail<Letter>[], end: 'from' | 'to' = 'from'): readonly Trail<Letter>[] {
  return trails.filter(({ letter }, i) => trails.findIndex((one) => one.letter[end] === letter[end]) === i);
}

/** For each general who decided on being told, the first letter that told them. */
function decisiveNews(trails: readonly Trail<Letter>[], { decided }: Verdict): readonly Trail<Letter>[] {
  const news = trails.filter((trail) => {
    const own = isAcceptor(trail.letter.to) ? decided[trail.letter.to] : null;
    return own?.value === trail.letter.kind && arrivedBy(trail, own.seq);
  });
  return firstOfEach(
    news.sort((a, b) => (a.arrived ?? 0) - (b.arrived ?? 0)),
    'to',
  );
}

/** `yeses` is null after a veto, when no other vote is needed. */
function hitchesIn(
  trails: readonly Trail<Letter>[],
  { decided, outcome }: Verdict,
  yeses: readonly Trail<Letter>[] | null,
): readonly Hitch<Letter>[] {
  const decision = decided[OFFICER] ?? null;
  const generals = acceptorsOf(Object.keys(decided).length - 1);
  const lastTo = (seat: Seat, kind: LetterKind, by: number) => {
    const sent = trails.filter((one) => one.letter.to === seat && one.letter.kind === kind && one.sent <= by);
    return sent.findLast((one) => arrivedBy(one, by)) ?? sent.at(-1) ?? [];
  };
  if (decision !== null && (outcome === 'undecided' || outcome === 'blocked')) {
    const news = generals.filter((seat) => !decided[seat]).flatMap((seat) => lastTo(seat, decision.value, Infinity));
    return mostTelling(news.map((one) => hitchOnRoad(one) ?? hitchInExchange(trails, one)));
  }
  if (yeses === null || decision?.value === 'commit') return [];
  const by = decision?.seq ?? Infinity;
  const silent = generals.filter((seat) => !yeses.some(({ letter }) => letter.from === seat));
  return mostTelling(
    silent.flatMap((seat) => lastTo(seat, 'prepare', by)).map((one) => hitchInExchange(trails, one, by)),
  );
}
