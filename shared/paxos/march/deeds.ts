/** What tonight's players did at a fort that deserves a mention. The vanguard earns nothing. */
import type { Proposer, Seat } from '../../game/seats.ts';
import type { Move } from '../../replay/account.ts';
import { arrivedBy } from '../../replay/letter-trails.ts';
import type { Account } from '../account/account.ts';
import type { Game } from '../account/ballots.ts';
import { isRequest } from '../letters.ts';

/**
 * In the order in which dawn tells them.
 *
 *  betrayed     won the night as the turncoat
 *  unmasked     accused the turncoat
 *  citadel      took the fort that all officers raced for
 *  rescued      took another officer's fort, for which that officer had no proof
 *  shortcut     took a fort on reports alone, without a proposal
 *  took         gave the order that took a fort
 *  saved        reported a time that was already chosen, and the round or the proof that took the fort relied on that
 *  let-through  accepted a proposal while a higher number waited in the inbox
 *  barred       promised a higher number while an acceptable proposal waited, and then refused that proposal
 *  voted        was in a deciding majority
 *  refused      refused a number below the promise
 *  galloped     sent a reply by horse
 */
export const DEEDS = [
  ...(['betrayed', 'unmasked', 'citadel', 'took', 'rescued', 'shortcut'] as const),
  ...(['saved', 'let-through', 'barred', 'voted', 'refused', 'galloped'] as const),
];

interface Deed extends Move {
  readonly type: (typeof DEEDS)[number];
}

export interface NightDeed extends Deed {
  readonly fort: number | null;
}

/** `counts`: the fort is in the unbroken run. Elsewhere, nobody is credited with taking it. */
export function deedsAt(game: Game, account: Account, owner: Proposer | null, counts: boolean): readonly Deed[] {
  return [...(counts ? [...conquest(game, owner), ...support(game, account)] : []), ...answers(game)];
}

function conquest(game: Game, owner: Proposer | null): readonly Deed[] {
  const order = game.index.events.find((event) => event.type === 'ordered');
  if (order === undefined) return [];
  const { by: seat, seq } = order;
  const hadProof = (one: Seat): boolean => (game.verdict.knows[one]?.seq ?? Infinity) < seq;
  const types: Deed['type'][] = ['took'];
  if (owner === null) types.push('citadel');
  else if (owner !== seat && !hadProof(owner)) types.push('rescued');
  const isReported = !game.trails.some(
    (trail) => trail.letter.kind === 'accepted' && trail.letter.to === seat && arrivedBy(trail, seq),
  );
  const hasProposed = game.tonight.some(({ officer, proposal }) => officer === seat && proposal !== null);
  if (hadProof(seat) && isReported && !hasProposed) types.push('shortcut');
  return types.map((type) => ({ type, seat, seq }));
}

function support({ trails }: Game, { deeds, chosen }: Account): readonly Deed[] {
  const isPromise = (seq: number): boolean =>
    trails.some(({ sent, letter }) => sent === seq && letter.kind === 'promise');
  return deeds
    .flatMap(({ type, seat, seq }): Deed[] => {
      if (type === 'accepted') return [{ type: 'voted', seat, seq }];
      const isReport = type === 'reported' || (type === 'vouched' && isPromise(seq));
      return isReport && chosen.some((pair) => pair.seq < seq) ? [{ type: 'saved', seat, seq }] : [];
    })
    .filter((deed, i, all) => all.findIndex(({ type, seat }) => type === deed.type && seat === deed.seat) === i);
}

/** Only the first answer to a letter counts, and only if it kept every rule. */
function answers({ index, trails, verdict, vanguard }: Game): readonly Deed[] {
  const all = index.events.filter((event) => event.type === 'answered');
  const firstTo = (id: string) => all.find(({ re }) => re === id);
  return all.flatMap(({ by: seat, seq, re, reply }): Deed[] => {
    const isFair = !verdict.violations.some((one) => one.seq === seq);
    if (reply === null || seq <= vanguard || firstTo(re)?.seq !== seq || !isFair) return [];
    const promised = all.findLast((one) => one.by === seat && one.seq < seq)?.notebook.promised ?? 0;
    const waiting = trails
      .filter((trail) => trail.letter.to === seat && arrivedBy(trail, seq) && (trail.raided ?? Infinity) > seq)
      .map(({ letter }) => letter)
      .filter(isRequest)
      .filter(({ id }) => (firstTo(id)?.seq ?? Infinity) > seq);
    switch (reply.kind) {
      case 'reject':
        return reply.n < promised ? [{ type: 'refused', seat, seq }] : [];
      case 'accepted':
        return waiting.some(({ n }) => n > reply.n) ? [{ type: 'let-through', seat, seq }] : [];
      case 'promise': {
        const outbid = waiting.filter(({ kind, n }) => kind === 'accept' && n >= promised && n < reply.n);
        return outbid.some(({ id }) => firstTo(id)?.reply?.kind === 'reject') ? [{ type: 'barred', seat, seq }] : [];
      }
    }
  });
}
