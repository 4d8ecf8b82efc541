/** A game that fits a position and breaks no rule, but in which a claim about that position is false. */
import { acceptorOf } from '#shared/engine/game/seats.ts';
import { hasVoted } from '../../acceptor-state.ts';
import { judgeRecord } from '../../judge/judge.ts';
import type { Verdict } from '../../judge/verdict.ts';
import { isProtocolEvent, type SessionRecord } from '../../play/record.ts';
import { generalIn, type Referee } from '../../referee.ts';
import { gameChoosing, isGame, proposing, timesNamed, unnamedTime, withLastAccepted } from '../knowledge.ts';
import { armyBit, assuming, findGame, type PartialGame } from '../possible-games.ts';
import type { PaxosSeatPosition } from '../question.ts';
import { FittingGame, hasLettersOf, headerFor, outlineOf } from './fitting-game.ts';
import { inRoundOrder, stamped } from './in-round-order.ts';
import type { Claim } from './wrong-answer.ts';

/** Null if the search finds none. */
export function counterexampleTo(
  position: PaxosSeatPosition,
  claim: Claim,
): { readonly record: SessionRecord; readonly verdict: Verdict } | null {
  const outline = outlineOf(position);
  if (outline === null) return null;
  for (const ballots of candidatesFor(position, outline, claim).filter(isGame)) {
    const game = new FittingGame(position, ballots);
    game.finish();
    const events = inRoundOrder(game.line.events.filter(isProtocolEvent), position.seat);
    if (!refutes(game.line.referee, position, claim) || !hasLettersOf(position, events)) continue;
    const record = { header: headerFor(position), events: stamped(events) };
    const verdict = judgeRecord(record);
    if (verdict.violations.length === 0) return { record, verdict };
  }
  return null;
}

/** The simplest comes first. */
function candidatesFor(
  position: PaxosSeatPosition,
  outline: PartialGame,
  claim: Claim,
): readonly ReturnType<typeof findGame>[] {
  const named = timesNamed(position);
  const plain = findGame(outline);
  if (claim.about === 'accepted') {
    const { n } = claim.pair;
    const { voters = 0, mayVote = 0 } = outline.slots.find((slot) => slot.n === n) ?? {};
    const general = armyBit(claim.army);
    return [
      findGame(assuming(outline, n, claim.holds ? { mayVote: mayVote & ~general } : { voters: voters | general })),
    ];
  }
  if (claim.about === 'chosen')
    return claim.holds
      ? [findGame(outline, true), plain]
      : [plain, gameChoosing(position, outline, [...named, unnamedTime(named)])];
  if (claim.holds) return [plain, gameChoosing(position, outline, named)];
  const next = findGame(proposing(outline, unnamedTime(named)));
  return isGame(next) ? [withLastAccepted(next)] : [];
}

function refutes(referee: Referee, position: PaxosSeatPosition, claim: Claim): boolean {
  const value = referee.chosen[0]?.value;
  switch (claim.about) {
    case 'accepted': {
      const { acceptor } = generalIn(referee, acceptorOf(claim.army));
      return hasVoted(acceptor, claim.pair.n, claim.pair.value) !== claim.holds;
    }
    case 'chosen':
      return (value !== undefined && value === (claim.value ?? value)) !== claim.holds;
    case 'open':
      // A named time that is chosen closes the choice, and a new one shows that it was open.
      return value !== undefined && timesNamed(position).includes(value) === claim.holds;
  }
}
