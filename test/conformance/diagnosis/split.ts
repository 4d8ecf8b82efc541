/** The causes of a split, tested by repairing them with the second referee (SPEC.md, "The cause of a split"). */
import type { BrokenLink } from '#shared/protocols/paxos/account/links.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import type { Split } from '#shared/protocols/paxos/account/split.ts';
import { repaired } from '../naive/blame.ts';
import { arrivalsAt, lettersIn, type History } from '../naive/history.ts';
import { chosenIn } from '../naive/knowledge.ts';
import { isPair, letterOf, proposalsIn, type Facts } from './facts.ts';
import { slipsOf } from './grades.ts';
import type { Statements } from './statement.ts';

export function* splitStatements(facts: Facts, split: Split): Statements {
  const { kept, rival, stray, causes, links } = split;
  const chosen = facts.chosen.filter(({ seq }) => seq <= split.seq);
  const others = chosen.filter(({ value }) => value !== kept.value);
  const isLowest = (pair: typeof kept, among: typeof chosen): boolean =>
    among.some((one) => isPair(one, pair) && one.seq === pair.seq) && among.every(({ n }) => n >= pair.n);
  yield ['The time to keep is the lowest-numbered choice', isLowest(kept, chosen)];
  yield ['The rival is the lowest-numbered choice of another time', isLowest(rival, others)];
  const isSent = facts.proposals.some((one) => isPair(one, stray) && one.seat === stray?.seat && one.seq === stray.seq);
  const isBetween = stray !== null && stray.n >= kept.n && stray.n <= rival.n;
  yield [
    'The stray proposal had another time, in a round between those two',
    isSent && isBetween && stray.value !== kept.value,
  ];

  const without = (moves: readonly Mistake[]): History =>
    repaired(facts.header, facts.before(split.seq + 1), moves.flatMap(slipsOf));
  const isSplit = (history: History): boolean => {
    const again = chosenIn(facts.header, history).filter(({ n }) => chosen.some((pair) => pair.n === n));
    return again.some(({ value }) => value !== again[0]?.value);
  };
  const isStrayed = (history: History): boolean => {
    const times = proposalsIn(history).flatMap(({ n, value }) => (n === stray?.n ? value : []));
    return chosenIn(facts.header, history).some(({ n, value }) => n === kept.n && times.some((time) => time !== value));
  };
  yield ['Correcting the causes prevents the split', !isSplit(without(causes))];
  for (const cause of causes) {
    const hasPart = subsetsOf(causes.filter((one) => one !== cause)).some((rest) => {
      const left = without(rest);
      const mended = without([...rest, cause]);
      return [isSplit, isStrayed].some((happens) => happens(left) && !happens(mended));
    });
    const hid =
      links.some((one) => one.cause === cause && one.link === 'true-reports') && isWaitingNoHelp(facts, split);
    yield ['Each cause made a difference to the split or the stray time', hasPart || hid, cause.seq];
  }
  for (const link of links) yield* linkStatements(facts, split, link);
}

/** Whether the stray proposal was hasty, and a majority then promised without reporting anything against its time. */
function isWaitingNoHelp(facts: Facts, { stray, seq }: Split): boolean {
  if (stray === null) return false;
  const promisesBefore = (until: number) =>
    arrivalsAt(facts.before(until), stray.seat)
      .filter((letter) => letter.kind === 'promise')
      .filter(({ n }) => n === stray.n);
  const areEnough = (promises: readonly { from: string }[]): boolean =>
    new Set(promises.map(({ from }) => from)).size >= facts.quorum;
  const awaited = promisesBefore(seq);
  const forStray = awaited.flatMap(({ accepted }) => (accepted?.value === stray.value ? accepted.n : []));
  const highest = Math.max(0, ...forStray);
  return (
    !areEnough(promisesBefore(stray.seq)) && areEnough(awaited.filter(({ accepted }) => (accepted?.n ?? 0) <= highest))
  );
}

const subsetsOf = <T>(all: readonly T[]): readonly (readonly T[])[] =>
  all.reduce<(readonly T[])[]>((subsets, one) => [...subsets, ...subsets.map((subset) => [...subset, one])], [[]]);

function* linkStatements(facts: Facts, split: Split, { link, slip, promised }: BrokenLink): Statements {
  const { seq, by, request } = slip;
  if (link === 'true-reports') {
    const promise = letterOf(facts.eventAt(seq));
    const isHeld = facts.proposals.some(
      (one) =>
        one.n === request?.n && one.seq < split.seq && arrivalsAt(facts.before(one.seq), one.seat).includes(promise),
    );
    yield ['The false report reached an officer who then proposed', isHeld, seq];
  }
  if (promised !== undefined) {
    const promises = lettersIn(facts.before(seq)).filter(({ kind, from }) => kind === 'promise' && from === by);
    yield [
      'The general had promised that higher number',
      promises.some(({ n }) => n === promised) && promised > request?.n,
      seq,
    ];
  }
}
