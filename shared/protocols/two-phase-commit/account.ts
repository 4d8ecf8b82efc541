/** The account of a game of two-phase commit: who decided what, why, and whose letters mattered. */
import { acceptorsOf, isAcceptor, type Seat } from '../../engine/game/seats.ts';
import { partiesIn, turningPoints, type Account as AnyAccount, type MoveRef } from '../../engine/replay/account.ts';
import type { Diagnosis } from '../../engine/replay/diagnosis.ts';
import {
  arrivedBy,
  exchangeFailure,
  deliveryFailure,
  lastRedCapture,
  mainFailures,
  raidsIn,
  trailsOf,
  type FailedLetter,
  type Trail,
} from '../../engine/replay/letter-trails.ts';
import type { SessionIndex } from '../../engine/replay/session-index.ts';
import type { ProtocolEvent } from './events.ts';
import { starsOf, type Verdict } from './judge.ts';
import type { Decision, Letter, LetterKind } from './letters.ts';
import { gradedMovesOf, movesIn, type Mistake } from './mistakes.ts';
import { OFFICER } from './outline.ts';
import { isProtocolEvent } from './record.ts';
import { splitIn, type BrokenLink, type PlayedGame, type Split } from './split.ts';

/** A key moment of the game. `letters` are those that it is about. */
export type AccountPoint = { readonly seq: number; readonly letters: readonly Letter[] } & (
  | { readonly type: 'asked' }
  | { readonly type: 'yes'; readonly votes: readonly MoveRef[] }
  | { readonly type: 'veto' | 'raid'; readonly seat: Seat }
  | { readonly type: 'decided'; readonly value: Decision }
  /** One general ends another's doubt. */
  | { readonly type: 'relayed'; readonly letter: Letter }
  /** A mistake, or the rain. */
  | { readonly type: 'fault'; readonly fault: Mistake }
  /** The later move through which a spoilt notebook split the armies. */
  | { readonly type: 'sequel'; readonly link: BrokenLink }
  | { readonly type: 'split'; readonly split: Split; readonly result: true }
  | { readonly type: 'hitch'; readonly hitch: FailedLetter<Letter> }
);

export interface Deed extends MoveRef {
  readonly type: 'yes' | 'veto' | 'commit' | 'abort' | 'relayed';
}

export interface Account
  extends Omit<AnyAccount, keyof Diagnosis>, Diagnosis<Mistake>, Pick<Verdict, 'decided' | 'inDoubt' | 'broken'> {
  readonly outcome: Verdict['outcome'];
  readonly failure: Split | null;
  readonly points: readonly AccountPoint[];
  /** The no that reached the officer before the decision. */
  readonly veto: MoveRef | null;
  /** Why votes were missing when the officer decided, or at the end; or why the decision didn't reach everyone. */
  readonly hitches: readonly FailedLetter<Letter>[];
  readonly deeds: readonly Deed[];
}

/** `index` is null for a reader who may not have the record. The account then has only what the verdict shows. */
export function accountOf(verdict: Verdict, index: SessionIndex | null): Account {
  const { outcome, decided, inDoubt, broken, violations } = verdict;
  const game = index && playedGameOf(index);
  const trails = game?.trails ?? [];
  const stars = starsOf(verdict);
  const graded = gradedMovesOf(violations, game?.moves ?? []);
  const failure = splitIn(verdict, game, graded);
  const decision = decided[OFFICER] ?? null;
  const votes = (kind: LetterKind) =>
    firstOfEach(trails.filter((one) => one.letter.kind === kind && arrivedBy(one, decision?.seq ?? Infinity)));
  const yeses = votes('yes');
  const [veto] = votes('no');
  const news = decisiveNews(trails, verdict);
  const relayed = news.filter(({ letter }) => isAcceptor(letter.from));
  const hitches = hitchesIn(trails, verdict, veto === undefined ? yeses : null);

  const said = firstOfEach(trails.filter(({ letter }) => letter.kind === 'yes'));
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
  const prepares = fromOfficer('prepare');
  const lastYes = said.at(-1);
  const sentAt = (seq: number) => trails.filter(({ sent }) => sent === seq);
  const decisive: readonly AccountPoint[] = [
    ...(failure?.causes ?? graded.mistakes.slice(0, 1)).map((fault) =>
      point({ type: 'fault', fault }, fault.seq, sentAt(fault.seq)),
    ),
    ...(failure?.links ?? [])
      .filter(({ move, cause }) => move.seq !== cause.seq)
      .map((link) => point({ type: 'sequel', link }, link.move.seq, sentAt(link.move.seq))),
    ...(failure ? [point({ type: 'split', split: failure, result: true }, failure.seq, [])] : []),
    ...(decision ? [point({ type: 'decided', value: decision.value }, decision.seq, fromOfficer(decision.value))] : []),
    ...(veto ? [point({ type: 'veto', seat: veto.letter.from }, veto.sent, [veto])] : []),
    ...raidsIn(index ?? { events: [] }).map(({ seat, seq }) => point({ type: 'raid', seat }, seq, [])),
    ...firstLoss([...hitches.filter(({ caught }) => caught), ...lastRedCapture(trails), ...hitches]),
  ];
  const others: readonly AccountPoint[] = [
    ...relayed.slice(0, 1).map((one) => point({ type: 'relayed', letter: one.letter }, one.sent, [one])),
    ...(lastYes ? [point({ type: 'yes', votes: said.map(moveOf) }, lastYes.sent, said)] : []),
    ...firstLoss(trails.flatMap((trail) => deliveryFailure(trail) ?? [])),
    ...prepares.slice(0, 1).map(({ sent }) => point({ type: 'asked' }, sent, prepares)),
  ];
  // What happened after a split doesn't explain it.
  const isInTime = ({ seq }: AccountPoint): boolean => seq <= (failure?.seq ?? Infinity);

  const deed = (type: Deed['type']) => (trail: Trail<Letter>) =>
    violations.some(({ seq, severity }) => seq === trail.sent && severity === 'unsafe')
      ? []
      : [{ ...moveOf(trail), type }];
  const isFair = !violations.some(({ by, severity }) => by === OFFICER && severity === 'unsafe');
  const led = decision !== null && isFair && news.some(({ letter }) => letter.from === OFFICER);
  const deeds: readonly Deed[] = [
    ...(decision?.value === 'commit' ? yeses.flatMap(deed('yes')) : veto ? deed('veto')(veto) : []),
    ...(led ? [{ seat: OFFICER, seq: decision.seq, type: decision.value } as const] : []),
    ...firstOfEach(relayed).flatMap(deed('relayed')),
  ];
  return {
    outcome,
    won: stars.agreed,
    stars,
    decided,
    inDoubt,
    broken,
    failure,
    hitches,
    ...graded,
    points: index === null ? [] : turningPoints(decisive.filter(isInTime), others.filter(isInTime)),
    veto: veto === undefined ? null : moveOf(veto),
    deeds: stars.agreed ? deeds : [],
    ...partiesIn(index, trails),
  };
}

function playedGameOf(index: SessionIndex): PlayedGame {
  const { header } = index;
  const events = index.events.filter(isProtocolEvent) as readonly ProtocolEvent[];
  return { header, events, moves: movesIn(header, events), trails: trailsOf<Letter>(index) };
}

function firstLoss(hitches: readonly FailedLetter<Letter>[]): readonly AccountPoint[] {
  const hitch = hitches.find(({ type }) => type === 'captured' || type === 'unanswered');
  return hitch === undefined ? [] : [{ type: 'hitch', seq: hitch.seq, letters: [hitch.letter], hitch }];
}

const moveOf = ({ letter, sent }: Trail): MoveRef => ({ seat: letter.from, seq: sent });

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
): readonly FailedLetter<Letter>[] {
  const decision = decided[OFFICER] ?? null;
  const generals = acceptorsOf(Object.keys(decided).length - 1);
  const lastTo = (seat: Seat, kind: LetterKind, by: number) => {
    const sent = trails.filter((one) => one.letter.to === seat && one.letter.kind === kind && one.sent <= by);
    return sent.findLast((one) => arrivedBy(one, by)) ?? sent.at(-1) ?? [];
  };
  if (decision !== null && (outcome === 'undecided' || outcome === 'blocked')) {
    const news = generals.filter((seat) => !decided[seat]).flatMap((seat) => lastTo(seat, decision.value, Infinity));
    return mainFailures(news.map((one) => deliveryFailure(one) ?? exchangeFailure(trails, one)));
  }
  if (yeses === null || decision?.value === 'commit') return [];
  const by = decision?.seq ?? Infinity;
  const silent = generals.filter((seat) => !yeses.some(({ letter }) => letter.from === seat));
  return mainFailures(
    silent.flatMap((seat) => lastTo(seat, 'prepare', by)).map((one) => exchangeFailure(trails, one, by)),
  );
}
