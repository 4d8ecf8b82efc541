/** What tonight's players did at a fort that deserves a mention. The vanguard earns nothing. */
import type { Proposer, Seat } from '#shared/engine/game/seats.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import type { Account } from '../account/account.ts';
import type { IndexedGame } from '../account/ballots.ts';
import { outbidRoundsIn } from '../account/stalls.ts';
import { envelopeOf, type MarchEvent } from './events.ts';
import { longLetterRounds } from './long-letters.ts';

/**
 * In the order in which dawn tells them.
 *
 *  betrayed  won the night as the turncoat
 *  delayed   kept the army from its goal as the turncoat, but was found out
 *  unmasked  voted for the accusation that found the turncoat out
 *  took      gave the order that took a fort, with proof
 *  citadel   took the fort that all officers raced for
 *  rescued   took another officer's fort, for which that officer had no proof, and didn't outbid them
 *  led       wrote a long letter whose promises got a time chosen or proved
 *  saved     reported a time that was already chosen, and the round or the proof that took the fort relied on that
 *  voted     was in a deciding majority
 *  refused   refused a number below the promise
 *  served    made a move, and no mistake. It is told only of a player who has no other deed
 */
export const DEEDS = [
  'betrayed',
  'delayed',
  'unmasked',
  'took',
  'citadel',
  'rescued',
  'led',
  'saved',
  'voted',
  'refused',
  'served',
] as const;

interface Deed extends MoveRef {
  readonly type: (typeof DEEDS)[number];
}

export interface NightDeed extends Deed {
  readonly fort: number | null;
}

/** The deeds at one fort, even one that scores nothing. A player gets none where they made a mistake. */
export function deedsAt(game: IndexedGame, account: Account, owner: Proposer | null): readonly Deed[] {
  const victory = account.won ? [...conquest(game, owner), ...leadership(game), ...support(game, account)] : [];
  return [...victory, ...refusals(game), ...service(game)].filter(
    ({ type, seat }) => type === 'took' || account.mistakes.every(({ by }) => by !== seat),
  );
}

function leadership(game: IndexedGame): readonly Deed[] {
  return longLetterRounds(game)
    .filter(({ n, proposal }) => proposal === null || game.verdict.chosen.some((pair) => pair.n === n))
    .map(({ officer, seq }) => ({ type: 'led', seat: officer, seq }));
}

function conquest(game: IndexedGame, owner: Proposer | null): readonly Deed[] {
  const order = game.index.events.find((event) => event.type === 'ordered');
  if (order === undefined) return [];
  const { by: seat, seq } = order;
  const hadProof = (one: Seat): boolean => (game.verdict.knows[one]?.seq ?? Infinity) < seq;
  if (!hadProof(seat)) return [];
  const hasOutbid = outbidRoundsIn(game).some(
    ({ ballot, rival }) => ballot.officer === owner && rival.officer === seat && game.tonight.includes(rival),
  );
  const types: Deed['type'][] = ['took'];
  if (owner === null) types.push('citadel');
  else if (owner !== seat && !hadProof(owner) && !hasOutbid) types.push('rescued');
  return types.map((type) => ({ type, seat, seq }));
}

function support({ trails }: IndexedGame, { deeds, chosen }: Account): readonly Deed[] {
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

function service({ index, vanguard }: IndexedGame): readonly Deed[] {
  return index.events.flatMap((event): Deed[] => {
    const seat = event.type === 'answered' ? event.by : event.type === 'sent' ? event.letter.from : null;
    return seat === null || event.seq <= vanguard ? [] : [{ type: 'served', seat, seq: event.seq }];
  });
}

/** Only the first answer to a letter counts, and only if it kept every rule. */
function refusals({ index, verdict, vanguard }: IndexedGame): readonly Deed[] {
  const all = index.events.filter((event) => event.type === 'answered');
  return all
    .filter(({ seq, reply }) => seq > vanguard && reply?.kind === 'reject' && reply.n < reply.promised)
    .filter(({ seq, re }) => all.find((one) => one.re === re)?.seq === seq)
    .filter(({ seq }) => !verdict.violations.some((one) => one.seq === seq))
    .map(({ by, seq }) => ({ type: 'refused', seat: by, seq }));
}

/**
 * Whether the night's event `seq` begins the refusal of a whole letter, which counts once however many pages it has.
 * Pages that are refused automatically, when a general promises the rest of a long letter, don't count.
 */
export function refusesLetter(events: readonly MarchEvent[], seq: number): boolean {
  const replies = events.flatMap((event) =>
    event.type === 'answered' && event.reply ? { ...event.reply, seq: event.seq } : [],
  );
  const own = replies.find((one) => one.seq === seq);
  const pages = replies.filter((one) => one.from === own?.from && envelopeOf(one) === envelopeOf(own));
  return pages[0] === own && pages.every((one) => one.kind === 'reject' && one.n < one.promised);
}
