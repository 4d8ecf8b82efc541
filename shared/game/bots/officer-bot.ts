/**
 * An honest officer. It proposes, and takes the value that the promises report. Without enough answers it tries a
 * higher number. Once it knows the chosen time, it claims it, announces it and orders the attack.
 */
import { canProve, firstKnownAt } from '../../paxos/knowledge.ts';
import { highestReported } from '../../paxos/safe-values.ts';
import { acceptorsOf, armyOf, quorumOf, seatsOf } from '../../paxos/seats.ts';
import { countIn } from '../../paxos/tally.ts';
import type { PlayerCommand } from '../commands.ts';
import type { PlayerView } from '../view.ts';

export interface OfficerTemper {
  /** The time that it proposes if no promise reports a value. */
  readonly wish: string;
  /** Milliseconds of game time without progress before it tries a higher number. Unequal values end a proposer duel. */
  readonly patience: number;
  /** The highest number that it used before the game. */
  readonly used?: number;
  /** Proposes its wish, whatever the promises report. */
  readonly stubborn?: boolean;
  /** Waits for only one promise instead of a quorum. */
  readonly hasty?: boolean;
}

/** The next act, or null while it waits for letters. `now` is game time. */
export function officerBot(view: PlayerView, temper: OfficerTemper, now: number): PlayerCommand | null {
  const { wish, patience, used = 0, stubborn = false, hasty = false } = temper;
  const { proposer, knowledge, header } = view;
  const heeds = (value: string): boolean => !stubborn || value === wish;
  const known = firstKnownAt(knowledge.known);
  if (known !== null && heeds(known.value)) return settle(view, known.value);
  const told = firstKnownAt(knowledge.told);
  if (told !== null && heeds(told.value)) return view.order === undefined ? { type: 'order', value: told.value } : null;

  const n = proposer.highest;
  const generals = acceptorsOf(header.armies);
  const reports = proposer.promises.get(n);
  if (n > 0 && !proposer.accepts.has(n) && reports && reports.size >= (hasty ? 1 : quorumOf(header.armies))) {
    const reported = stubborn ? undefined : highestReported(reports)[0];
    return { type: 'accept', to: generals, n, value: reported ?? wish };
  }
  if (n > 0 && now - view.lastSentAt < patience) return null;
  const next = nextNumber(view, used);
  // The ballot numbers may be exhausted. Then there is nothing left to try.
  return Number.isSafeInteger(next) ? { type: 'prepare', to: generals, n: next } : null;
}

/** The lowest of its own numbers above all that it has seen. */
function nextNumber({ seat, header, proposer, highestSeen }: PlayerView, used: number): number {
  const above = Math.max(proposer.highest, highestSeen, used);
  const rounds = Math.floor((above - armyOf(seat)) / header.armies) + 1;
  return armyOf(seat) + Math.max(0, rounds) * header.armies;
}

function settle(view: PlayerView, value: string): PlayerCommand | null {
  const { header, seat, knowledge, claims, sent } = view;
  const quorum = quorumOf(header.armies);
  // An earlier player in this seat may have made a false claim or announcement.
  if (!claims.some((claim) => claim.value === value && canProve(knowledge, claim, quorum))) {
    const n =
      [...knowledge.evidence.keys()].find((number) => countIn(knowledge.evidence, { n: number, value }) >= quorum) ?? 0;
    return claimOf(view, n, value);
  }
  if (!sent.some((letter) => letter.kind === 'announce' && letter.value === value)) {
    return { type: 'announce', to: seatsOf(header.armies).filter((other) => other !== seat), value };
  }
  return view.order === undefined ? { type: 'order', value } : null;
}

/** Builds a claim, with every received letter that supports it as evidence. */
export function claimOf({ received }: PlayerView, n: number, value: string): PlayerCommand {
  const evidence = [...received.values()]
    .map(({ letter }) => letter)
    .filter((letter) => {
      const pair = letter.kind === 'promise' ? letter.accepted : letter.kind === 'accepted' ? letter : null;
      return pair?.n === n && pair.value === value;
    });
  return { type: 'claim', n, value, evidence: evidence.map(({ id }) => id) };
}
