/** The account of a game of two-phase commit: who decided what, why, and whose letters mattered. */
import { acceptorsOf, isAcceptor, type Seat } from '../../engine/game/seats.ts';
import { partiesIn, turningPoints, type Account as AnyAccount, type MoveRef } from '../../engine/replay/account.ts';
import { faultsIn, gradeMoves, type GradedMoves, type Mistake } from '../../engine/replay/diagnosis.ts';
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
import { blameFor } from './blame.ts';
import type { ProtocolEvent } from './events.ts';
import { starsOf, type Verdict } from './judge.ts';
import type { Decision, Letter, LetterKind } from './letters.ts';
import { OFFICER, type RuleId, type Violation } from './outline.ts';
import { isProtocolEvent } from './record.ts';

/** A key moment of the game. `letters` are those that it is about. */
export type AccountPoint = { readonly seq: number; readonly letters: readonly Letter[] } & (
  | { readonly type: 'asked' }
  | { readonly type: 'yes'; readonly votes: readonly MoveRef[] }
  | { readonly type: 'veto' | 'raid'; readonly seat: Seat }
  | { readonly type: 'decided'; readonly value: Decision }
  /** One general ends another's doubt. */
  | { readonly type: 'relayed'; readonly letter: Letter }
  /** A mistake, or the rain. */
  | { readonly type: 'fault'; readonly fault: Violation }
  | { readonly type: 'hitch'; readonly hitch: FailedLetter<Letter> }
);

export interface Deed extends MoveRef {
  readonly type: 'yes' | 'veto' | 'commit' | 'abort' | 'relayed';
}

export interface Account extends AnyAccount<RuleId>, Pick<Verdict, 'decided' | 'inDoubt' | 'broken'> {
  readonly outcome: Verdict['outcome'];
  readonly points: readonly AccountPoint[];
  /** The no that reached the officer before the decision. */
  readonly veto: MoveRef | null;
  /** Why votes were missing when the officer decided, or at the end; or why the decision didn't reach everyone. */
  readonly hitches: readonly FailedLetter<Letter>[];
  readonly deeds: readonly Deed[];
}

/** Breaking one of these rules leaves a wrong notebook, so later moves that rely on it are wrong too. */
const SPOIL_NOTEBOOK: readonly RuleId[] = ['T6', 'T7', 'T8'];

/** `index` is null for a reader who may not have the record. The account then has only what the verdict shows. */
export function accountOf(verdict: Verdict, index: SessionIndex | null): Account {
  const { outcome, decided, inDoubt, broken, violations } = verdict;
  const trails = index === null ? [] : trailsOf<Letter>(index);
  const stars = starsOf(verdict);
  const faults = gradeMoves(violations, {
    spoils: ({ by, rule }) => (SPOIL_NOTEBOOK.includes(rule) ? [by] : []),
    follows: ({ by, root }) => (root ? null : by),
  });
  const blame = outcome === 'broken' ? blameIn(faults, index) : [];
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
    ...((blame.length > 0 ? blame : faults.mistakes.slice(0, 1)) as readonly Violation[]).map((fault) =>
      point({ type: 'fault', fault }, fault.seq, sentAt(fault.seq)),
    ),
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
    failure:
      outcome === 'broken' ? { kind: 'split', seq: broken.atomicity ?? broken.validity ?? 0, causes: blame } : null,
    hitches,
    ...faults,
    points: index === null ? [] : turningPoints(decisive, others),
    veto: veto === undefined ? null : moveOf(veto),
    deeds: stars.agreed ? deeds : [],
    ...partiesIn(index, trails),
  };
}

/** Without the record the game can't be played again, so only a sole suspect can be named. */
function blameIn(faults: GradedMoves<Mistake<RuleId>>, index: SessionIndex | null): readonly Mistake<RuleId>[] {
  const suspects = faultsIn(faults);
  if (index === null) return suspects.length === 1 ? suspects : [];
  const events = index.events.filter(isProtocolEvent) as readonly ProtocolEvent[];
  return blameFor(index.header, events, suspects);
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
