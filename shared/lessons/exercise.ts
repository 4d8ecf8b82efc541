/**
 * An exercise repeats a decision with other letters, for a player whose first choice was wrong. The right answer
 * follows from the rules alone. It is never the first option, and never in the same position twice in a row. So blind
 * guessing fails.
 */
import { castVote, grant, newAcceptorState } from '../paxos/acceptor-state.ts';
import { dutifulAnswer, toReply, type ReplyDraft } from '../paxos/answer.ts';
import type { Letter, Pair, Request } from '../paxos/letters.ts';
import type { Notebook } from '../paxos/notebook.ts';
import { acceptorOf, proposerOf, type Proposer } from '../paxos/seats.ts';
import type { DecisionAct } from './lesson.ts';

export interface Exercise {
  /** The opened letters that the player sees. */
  readonly letters: readonly Letter[];
  /** The general's notebook. Null for an officer. */
  readonly notebook: Notebook | null;
  /** The letters that the player could send now. One of them is right. */
  readonly options: readonly Letter[];
  readonly right: number;
}

/** This many right answers in a row show that the player has learned the decision. */
export const ENOUGH_RIGHT = 2;

const TIMES = ['05:30', '06:00', '07:00', '08:00', '09:30'];

/** `chance`: returns a whole number below its argument. `last`: the previous index of the right answer, 0 at first. */
export function exerciseFor(act: DecisionAct, chance: (below: number) => number, last = 0): Exercise {
  const [low, high] = twoTimes(chance);
  const n = 3 + chance(5);
  switch (act) {
    case 'prepare':
      return retried(n, chance, last);
    case 'accept':
    case 'claim':
      return reported(n, low, high, chance, last);
    case 'answer-prepare':
    case 'answer-accept':
      return asked(act, n, low, high, chance, last);
  }
}

/** Two generals report different times, and the one under the higher number is right. */
function reported(n: number, one: string, two: string, chance: (below: number) => number, last: number): Exercise {
  const [early, late] = [1 + chance(n - 2), n - 1];
  const pairs: readonly Pair[] = [
    { n: early, value: one },
    { n: late, value: two },
  ];
  const swapped = chance(2) === 0 ? pairs : [...pairs].reverse();
  const letters = swapped.map((accepted, i): Letter => {
    const id = `promise ${i + 1}`;
    return { id, from: acceptorOf(i + 1), to: 'P1', kind: 'promise', n, accepted, re: 'prepare' };
  });
  const third = TIMES.find((time) => time !== one && time !== two) ?? one;
  const options = [one, two, third].map((value): Letter => ({
    id: value,
    from: 'P1',
    to: 'A1',
    kind: 'accept',
    n,
    value,
  }));
  return placed({ letters, notebook: null }, options, two, last);
}

/** A general has promised a higher number: only a number above it helps. */
function retried(n: number, chance: (below: number) => number, last: number): Exercise {
  const own = 1 + chance(n - 1);
  const letters: readonly Letter[] = [
    { id: 'reject', from: 'A2', to: 'P1', kind: 'reject', n: own, promised: n, re: 'accept' },
  ];
  const options = [own, n, n + 1].map((number): Letter => ({
    id: String(number),
    from: 'P1',
    to: 'A1',
    kind: 'prepare',
    n: number,
  }));
  return placed({ letters, notebook: null }, options, String(n + 1), last);
}

/** A general has promised and accepted something. The letter may ask for a higher number, or a lower one. */
function asked(
  act: 'answer-prepare' | 'answer-accept',
  n: number,
  one: string,
  two: string,
  chance: (below: number) => number,
  last: number,
): Exercise {
  const acceptor = newAcceptorState();
  const accepted: Pair = { n: n - 2, value: one };
  castVote(acceptor, accepted, 'P2');
  grant(acceptor, n, 'P3');
  const isHigher = chance(2) === 0;
  const asking: Proposer = proposerOf(isHigher ? 1 : 2);
  const number = isHigher ? n + 1 : n - 1;
  const to = { id: 'request', from: asking, to: 'A1', n: number } as const;
  const request: Request =
    act === 'answer-prepare' ? { ...to, kind: 'prepare' } : { ...to, kind: 'accept', value: two };
  const drafts: readonly ReplyDraft[] =
    act === 'answer-prepare'
      ? [
          { kind: 'promise', accepted: null },
          { kind: 'promise', accepted },
          { kind: 'reject', promised: n },
        ]
      : [{ kind: 'accepted' }, { kind: 'reject', promised: accepted.n }, { kind: 'reject', promised: n }];
  const options = drafts.map((draft) => toReply(draft, request, JSON.stringify(draft)));
  const right = JSON.stringify(dutifulAnswer(acceptor, request).reply);
  return placed({ letters: [request], notebook: { promised: n, accepted } }, options, right, last);
}

/** Rotates the options until the right one is neither first nor at its previous index. */
function placed(
  table: Pick<Exercise, 'letters' | 'notebook'>,
  options: readonly Letter[],
  right: string,
  last: number,
): Exercise {
  const turns = options.map((_, by) => [...options.slice(by), ...options.slice(0, by)]);
  const place = (turn: readonly Letter[]): number => turn.findIndex(({ id }) => id === right);
  const best =
    turns.find((turn) => place(turn) !== 0 && place(turn) !== last) ?? turns.find((turn) => place(turn) !== 0);
  const shown = best ?? options;
  return { ...table, options: shown, right: place(shown) };
}

function twoTimes(chance: (below: number) => number): readonly [string, string] {
  const first = chance(TIMES.length);
  const second = (first + 1 + chance(TIMES.length - 1)) % TIMES.length;
  return [TIMES[first] ?? '06:00', TIMES[second] ?? '07:00'];
}
