/**
 * A guided tour of a session: its turning points in order. Each is a fact of the record and the moment at which it can
 * be seen. Whatever judges the game comes from its account, and the page has the words.
 */
import type { GameEvent as AnyEvent } from '../../game/events.ts';
import { mishapOf, type Mishap } from '../../diagram/space-time.ts';
import type { GameEvent } from '../play/events.ts';
import type { Account } from '../account/account.ts';
import type { Violation } from '../finding.ts';
import { isRequest, samePair } from '../letters.ts';
import { isOwnNumber } from '../own-numbers.ts';
import { allowedBy } from '../safe-values.ts';
import {
  acceptorOf,
  armyOf,
  proposersOf,
  quorumOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '../../game/seats.ts';
import type { SessionIndex } from './session-index.ts';
import { firstOfEachValue } from './causes.ts';
import { isToVanguard } from '../march/fort-game.ts';

/** The second officer to use a ballot number violates O6, even if that officer owns the number. */
interface Reuse {
  readonly n: number;
  readonly first: Proposer;
  readonly meantFor: Proposer;
}

/** The two values that an officer sent under one number (O5). */
interface Switch {
  readonly n: number;
  readonly before: string;
  readonly value: string;
}

export type Stop = { readonly seq: number } & (
  | { readonly type: 'start'; readonly armies: number; readonly quorum: number }
  /** The vanguard has left, and tonight begins. */
  | { readonly type: 'vanguard' }
  | { readonly type: 'proposal'; readonly seat: Proposer; readonly n: number }
  /** The first messenger that is caught, or one that the account counts as a turning point. */
  | { readonly type: 'captured'; readonly seat: Seat; readonly to: Seat; readonly ambush?: true }
  /** A quorum of promises is in, and no general reported anything: any value will do. */
  | { readonly type: 'free'; readonly seat: Proposer; readonly n: number }
  /** A quorum of promises has arrived, and the reports allow only these values. A report may come from a mistake. */
  | {
      readonly type: 'bound';
      readonly seat: Proposer;
      readonly n: number;
      readonly values: readonly string[];
      readonly origin: Violation | null;
    }
  /** A general refuses because it has promised a higher ballot number to some officer. */
  | { readonly type: 'overtaken'; readonly seat: Acceptor; readonly n: number; readonly promised: number }
  /** Only these generals, too few, accept this proposal. */
  | { readonly type: 'minority'; readonly value: string; readonly n: number; readonly by: readonly Acceptor[] }
  /** The first accept request under a number for which the officer later sends another value. */
  | { readonly type: 'fixed'; readonly seat: Violation['by']; readonly n: number; readonly value: string }
  | { readonly type: 'violation'; readonly violation: Violation; readonly reuse?: Reuse; readonly switched?: Switch }
  | ({ readonly type: 'mishap' } & Mishap)
  /** A general goes by a notebook that the rain has erased, and so gives a wrong answer. */
  | { readonly type: 'forgot'; readonly by: Violation['by'] }
  | { readonly type: 'chosen'; readonly value: string; readonly n: number; readonly by: readonly Acceptor[] }
  | { readonly type: 'again'; readonly value: string; readonly n: number }
  | { readonly type: 'broken'; readonly value: string; readonly n: number; readonly before: string }
  | { readonly type: 'knows'; readonly seat: Seat; readonly value: string }
  /** In a game of announcements: a letter arrives or is captured. */
  | { readonly type: 'letter'; readonly seat: Seat; readonly to: Seat; readonly arrived: boolean }
  /** Something is chosen, and these generals neither knew it nor were told. */
  | { readonly type: 'unknowing'; readonly generals: readonly Acceptor[] }
);

/** A viewer cannot follow more stops. The least important ones are dropped first. */
const STOPS = 14;

type Kind = Stop['type'];

/** The order in which kinds of stops are kept where there are too many of them. */
const WORTH: readonly Kind[] = [
  ...([
    'start',
    'vanguard',
    'broken',
    'chosen',
    'violation',
    'fixed',
    'mishap',
    'forgot',
    'knows',
    'unknowing',
  ] as const),
  ...(['bound', 'overtaken', 'free', 'minority', 'captured', 'proposal', 'again', 'letter'] as const),
];

const isLesson = ({ header }: SessionIndex): boolean => header['scene'] !== undefined;

export function tourOf(index: SessionIndex, account: Account): readonly Stop[] {
  const stops = stopsOf(index, account);
  return fewest(isLesson(index) ? stops.filter((stop) => !isRoutine(stop, stops)) : stops, account);
}

/** All stops, in game order. Within one moment, the cause comes first. */
function stopsOf(index: SessionIndex, account: Account): readonly Stop[] {
  const { armies } = index.header;
  if (index.header.letters === 'announcements') return letters(index);
  const stops: Stop[] = [
    { seq: 0, type: 'start', armies, quorum: quorumOf(armies) },
    ...proposals(index.events),
    ...captures(index, account),
    ...quorums(index, account),
    ...refusals(index),
    // A lesson stages a minority on purpose. In other games it is incidental.
    ...(isLesson(index) ? minorities(index) : []),
    ...gravestIn(account).flatMap((violation) => secondValue(index, violation) ?? violationStop(index, violation)),
    ...mishaps(index, account),
    ...chosenIn(index, account),
    ...account.known.slice(0, 2).map((since): Stop => ({ ...since, type: 'knows' })),
    ...unknowing(index, account),
  ];
  return forTonight(stops, account).sort((a, b) => a.seq - b.seq);
}

/** At a fort, one stop sums up the vanguard's rounds, and raids that cost nothing here are left out. */
function forTonight(stops: readonly Stop[], { vanguard = 0, fort, points }: Account): Stop[] {
  const kept = stops.filter(({ type, seq }) => {
    if (type === 'mishap' && fort !== null) return points.some((point) => point.seq === seq);
    return seq > vanguard || vanguard === 0 || type === 'start' || type === 'chosen';
  });
  return vanguard === 0 ? kept : [...kept, { seq: vanguard, type: 'vanguard' }];
}

/** A lesson is short and makes one point, so its tour skips repetitions and what happens in every game. */
function isRoutine(stop: Stop, stops: readonly Stop[]): boolean {
  const alike = stops.filter(({ type }) => type === stop.type);
  switch (stop.type) {
    case 'proposal':
      return stop === alike.find((other) => other.type === 'proposal' && other.seat === stop.seat);
    case 'free':
      return stop !== alike.at(-1);
    case 'overtaken':
    case 'knows':
      return stop !== alike[0];
    case 'captured':
      return stops.some(({ type }) => type === 'mishap');
    default:
      return stop.type === 'again';
  }
}

/** Keeps only the most important stops. */
function fewest(stops: readonly Stop[], { points }: Account): readonly Stop[] {
  // The last proposal ranks as high as the outcome, and so does a lost letter that dawn shows.
  const last = stops.findLast(({ type }) => type === 'proposal');
  const isTelling = (stop: Stop): boolean =>
    stop === last || (stop.type === 'captured' && points.some(({ seq }) => seq === stop.seq));
  const worth = (stop: Stop): number => WORTH.indexOf(isTelling(stop) ? 'knows' : stop.type);
  const kept = new Set([...stops].sort((a, b) => worth(a) - worth(b)).slice(0, STOPS));
  return stops.filter((stop) => kept.has(stop));
}

/** The first prepare request of each ballot number. */
function proposals(events: readonly GameEvent[]): readonly Stop[] {
  const seen = new Set<number>();
  return events.flatMap((event): Stop[] => {
    if (event.type !== 'sent' || event.letter.kind !== 'prepare' || seen.has(event.letter.n)) return [];
    const { from, n } = event.letter;
    seen.add(n);
    return [{ seq: event.seq, type: 'proposal', seat: from, n }];
  });
}

function letters({ events, drawing }: SessionIndex): readonly Stop[] {
  return events.flatMap((event): Stop[] => {
    const landed = event.type === 'delivered' || event.type === 'captured';
    const letter = landed ? drawing.posted.get(event.letter)?.letter : undefined;
    if (letter === undefined || armyOf(letter.from) === armyOf(letter.to)) return [];
    return [{ seq: event.seq, type: 'letter', seat: letter.from, to: letter.to, arrived: event.type === 'delivered' }];
  });
}

function captures({ events, drawing }: SessionIndex, { points, fort }: Account): readonly Stop[] {
  return events
    .flatMap((event): Stop[] => {
      if (event.type !== 'captured') return [];
      const letter = drawing.posted.get(event.letter)?.letter;
      if (letter === undefined || isToVanguard(letter)) return [];
      return [
        {
          seq: event.seq,
          type: 'captured',
          seat: letter.from,
          to: letter.to,
          ...(fort && event.byRed && { ambush: true }),
        },
      ];
    })
    .filter(({ seq }, i) => i === 0 || points.some((point) => point.seq === seq));
}

/** The moment at which an officer has a quorum of promises, once for each of its ballot numbers. */
function quorums({ header, officers }: SessionIndex, { tainted }: Account): readonly Stop[] {
  const quorum = quorumOf(header.armies);
  return [...officers].flatMap(([seat, { seqs, values }]) => {
    const met = new Set<number>();
    return values.flatMap(({ n, value, promises }, i): Stop[] => {
      if (value !== null || promises.length < quorum || met.has(n)) return [];
      met.add(n);
      const allowed = allowedBy(new Map(promises.map(({ army, accepted }) => [army, accepted])), quorum);
      const seq = seqs[i] ?? 0;
      if (allowed.open) return [{ seq, type: 'free', seat, n }];
      const reports = promises.flatMap(({ accepted }) =>
        accepted && allowed.values.has(accepted.value) ? [accepted] : [],
      );
      const origin = tainted.find(({ pair }) => reports.some((report) => samePair(report, pair)))?.mistake ?? null;
      return [{ seq, type: 'bound', seat, n, values: [...allowed.values].sort(), origin }];
    });
  });
}

/** Each general's first refusal of an accept request. Such a round fails or gets fewer votes. */
function refusals({ events, drawing }: SessionIndex): readonly Stop[] {
  const refused = new Set<Acceptor>();
  return events.flatMap((event): Stop[] => {
    if (event.type !== 'answered' || event.reply?.kind !== 'reject' || refused.has(event.by)) return [];
    if (drawing.posted.get(event.re)?.letter.kind !== 'accept') return [];
    const { n, promised } = event.reply;
    if (promised <= n) return [];
    refused.add(event.by);
    return [{ seq: event.seq, type: 'overtaken', seat: event.by, n, promised }];
  });
}

/** The first two proposals that some generals accepted, but never a quorum. Each stop is at the last acceptance. */
function minorities({ header, seen }: SessionIndex): readonly Stop[] {
  const stops = new Map<string, Extract<Stop, { type: 'minority' }>>();
  for (const { event, vote } of seen) {
    if (vote === null || event.type !== 'answered') continue;
    const { n, value } = vote;
    const key = `${n} ${value}`;
    const by = stops.get(key)?.by ?? [];
    if (!by.includes(event.by)) stops.set(key, { seq: event.seq, type: 'minority', n, value, by: [...by, event.by] });
  }
  return [...stops.values()].filter(({ by }) => by.length < quorumOf(header.armies)).slice(0, 2);
}

/** Every mishap, and the first wrong answer that the rain caused. */
function mishaps({ events }: SessionIndex, { rain }: Account): readonly Stop[] {
  const stops = events.flatMap((event): Stop[] => {
    const mishap = mishapOf(event as AnyEvent);
    return mishap === null ? [] : [{ seq: event.seq, type: 'mishap', ...mishap }];
  });
  const forgot = rain.find(({ root }) => !root);
  return forgot === undefined ? stops : [...stops, { seq: forgot.seq, type: 'forgot', by: forgot.by }];
}

/** The blamed mistakes first, and then the other unsafe ones. */
function gravestIn({ mistakes, blame }: Account): readonly Violation[] {
  const rank = ({ seq, severity }: Violation): number =>
    blame.some((one) => one.seq === seq) ? 0 : severity === 'unsafe' ? 1 : 2;
  return mistakes.toSorted((a, b) => rank(a) - rank(b)).slice(0, 5);
}

/** The officers who share out the ballot numbers. A record from elsewhere may hold anything under `scene`. */
function officersIn(header: SessionIndex['header']): readonly Proposer[] {
  const all = proposersOf(header.armies);
  const named: unknown = (header['scene'] as { readonly officers?: unknown } | null | undefined)?.officers;
  return Array.isArray(named) ? named.flatMap((seat) => all.filter((one) => one === seat)) : all;
}

/** O5 takes two letters, so it gets a stop at each. Null for another rule. */
function secondValue({ events }: SessionIndex, violation: Violation): readonly Stop[] | null {
  if (violation.rule !== 'O5') return null;
  const accepts = events.flatMap((event) =>
    event.type === 'sent' && event.letter.kind === 'accept' && event.letter.from === violation.by
      ? [{ ...event.letter, seq: event.seq }]
      : [],
  );
  const second = accepts.find(({ seq }) => seq === violation.seq);
  const first = accepts.find(({ n }) => n === second?.n);
  if (first === undefined || second === undefined) return null;
  const { n, value: before, seq: since } = first;
  return [
    { seq: since, type: 'fixed', seat: violation.by, n, value: before },
    { seq: violation.seq, type: 'violation', violation, switched: { n, before, value: second.value } },
  ];
}

function violationStop({ events, header }: SessionIndex, violation: Violation): Stop {
  const stop = { seq: violation.seq, type: 'violation', violation } as const;
  if (violation.rule !== 'O6') return stop;
  const requests = events.flatMap((event) =>
    event.type === 'sent' && isRequest(event.letter) ? [{ ...event.letter, seq: event.seq }] : [],
  );
  const second = requests.find(({ seq }) => seq === violation.seq);
  const first = requests.find(({ n }) => n === second?.n);
  if (first === undefined) return stop;
  const officers = officersIn(header);
  const meantFor = officers.find((seat) => isOwnNumber(seat, { ...header, officers }, first.n)) ?? first.from;
  return { ...stop, reuse: { n: first.n, first: first.from, meantFor } };
}

function chosenIn({ drawing }: SessionIndex, { chosen }: Account): readonly Stop[] {
  const firsts = new Set(firstOfEachValue(chosen));
  const before = chosen[0]?.value ?? '';
  return chosen.map((pair, i): Stop => {
    const { seq, n, value } = pair;
    if (i > 0) return firsts.has(pair) ? { seq, type: 'broken', n, value, before } : { seq, type: 'again', n, value };
    const quorum = drawing.chosen.find((each) => each.seq === seq)?.quorum ?? [];
    return { seq, type: 'chosen', n, value, by: quorum.map(({ seat }) => acceptorOf(armyOf(seat))) };
  });
}

function unknowing({ seqs, generals }: SessionIndex, { ending, chosen, known, told }: Account): readonly Stop[] {
  const never = [...generals.keys()].filter((general) => ![...known, ...told].some(({ seat }) => seat === general));
  const isWorthSaying = chosen.length > 0 && ending !== 'chosen' && never.length > 0;
  return isWorthSaying ? [{ seq: seqs.at(-1) ?? 0, type: 'unknowing', generals: never }] : [];
}
