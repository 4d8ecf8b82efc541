/** What an officer can choose from in a single game, and the commands that each choice sends. */
import { acceptorsOf, seatsOf } from '../../../../shared/engine/game/seats.ts';
import { isRequest, samePair } from '../../../../shared/protocols/paxos/letters.ts';
import { nextNumber, roundInHand } from '../../../../shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import type { Submission } from '../player-game.ts';
import type { Agenda } from './agenda.ts';
import { isBattle } from './battle.ts';
import { numbersFor, proofsIn, timesIn, type Proof } from './pins.ts';

/** What an officer can choose from at each step, and how the choice is sent. */
export interface Choices {
  readonly numbers: readonly number[];
  /** In a battle, the only number on offer, because choosing one is not the point. */
  readonly next?: number | undefined;
  readonly ask: (n: number) => void;
  /** On the march, the forts that one prepare may cover. Each has a stamp for every number. */
  readonly reaches?: readonly { readonly title: string; readonly ask: (n: number) => void }[] | undefined;
  /** The officer's latest number first. Late promises may have completed an earlier one. */
  readonly rounds: readonly number[];
  readonly times: readonly string[];
  readonly propose: (time: string, n: number) => void;
  readonly proofs: readonly Proof[];
  readonly prove: (proof: Proof) => void;
  /** How many times and proofs there may come to be. */
  readonly room: number;
}

/** `shown` is the move that a hint points at. */
export function choicesOf(
  agenda: Agenda,
  shown: PlayerCommand | null,
  submission: Pick<Submission, 'submit'>,
): Choices {
  const { view, asked, isQuiet } = agenda;
  const pinned = agenda.pinned.map(({ letter }) => letter);
  // This move's number and time are on the desk, whatever they are.
  const given = agenda.isDictated ? asked : shown;
  const { header, seat, proposer, sent, claims } = view;
  const generalsFor = (type: 'prepare' | 'accept') => (asked?.type === type ? asked.to : acceptorsOf(header.armies));
  const n = given?.type === 'accept' ? given.n : asked?.type === 'accept' ? asked.n : proposer.highest;
  // Stale promises are common in a battle, where stamps for their round would crowd out the current one.
  const earlier = isBattle(header) ? n : (roundInHand(view) ?? n);
  const numbers = new Set([...numbersFor(view), ...(given?.type === 'prepare' ? [given.n] : [])]);
  const proposal = sent.findLast((one) => one.kind === 'accept') ?? null;
  const own =
    given?.type === 'announce'
      ? { n: 0, value: given.value }
      : given?.type === 'claim'
        ? given
        : (claims.at(-1) ?? proposal);
  return {
    // The story has its own numbers.
    numbers: header.story !== undefined && asked?.type === 'prepare' ? [asked.n] : [...numbers].sort((a, b) => a - b),
    next: isBattle(header) ? nextNumber(view) : undefined,
    ask: (number) => submission.submit({ type: 'prepare', to: generalsFor('prepare'), n: number }),
    rounds: earlier === n || proposer.accepts.has(earlier) ? [n] : [n, earlier],
    times:
      sent.some(isRequest) || given?.type === 'accept'
        ? timesIn(
            view,
            pinned,
            given?.type === 'accept' ? given.value : null,
            proposal?.n === n ? proposal.value : null,
          )
        : [],
    propose: (value, round) => submission.submit({ type: 'accept', to: generalsFor('accept'), n: round, value }),
    proofs: proofsIn(pinned, own),
    prove(proof) {
      const to = asked?.type === 'announce' ? asked.to : seatsOf(header.armies).filter((other) => other !== seat);
      const [claim, tell] = [
        { type: 'claim', ...proof },
        { type: 'announce', to, value: proof.value },
      ] as const;
      const isClaimed = given?.type === 'announce' || claims.some((one) => samePair(one, proof));
      submission.submit(...(isQuiet ? [claim] : isClaimed ? [tell] : [claim, tell]));
    },
    room: Math.max(3, Math.min(5, header.armies)),
  };
}
