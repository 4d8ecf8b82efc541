/** Answers a question from what its page shows, as a student who understands Paxos would. It never sees a key. */
import { samePair, type Letter, type Pair } from '../letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';
import { armyOf, quorumOf } from '#shared/engine/game/seats.ts';
import { deduceHasAccepted, deduceIsChosen, deduceIsOpen, votesSeen } from './knowledge.ts';
import type { Option, PosedQuestion, PaxosSeatPosition, Prompt } from './question.ts';
import type { YesNoUnknown } from '#shared/learning/questions/candidates.ts';

type Test = (option: Option) => boolean;

/** Undefined if no option fits. */
export function solve({ prompt, position, options }: PosedQuestion): Option | undefined {
  return options.find(testFor(prompt, position));
}

function testFor(prompt: Prompt, position: PaxosSeatPosition): Test {
  const { armies, letters } = position;
  const quorum = quorumOf(armies);
  const notebook = position.notebook ?? EMPTY_NOTEBOOK;
  switch (prompt.form) {
    case 'promises-needed':
      return count(quorum - reportsFor(letters, prompt.n).size);
    case 'overlap':
      return count(reportsFor(letters, prompt.n).size + quorum - armies);
    case 'votes-needed':
      return count(quorum - (votesSeen(position).find(({ pair }) => samePair(pair, prompt))?.generals.length ?? 0));
    case 'notebook-before-promise':
      return written({ promised: prompt.n, accepted: notebook.accepted });
    case 'notebook-after-accept':
      return written({ promised: prompt.n, accepted: prompt });
    case 'answer-prepare':
    case 'answer-accept':
      return answer(notebook, letters.at(-1));
    case 'must-reject':
      return (option) => option.kind === 'request' && option.n < notebook.promised;
    case 'report':
      return (option) => option.kind === 'report' && samePair(option.accepted, highest(position.votes ?? []));
    case 'read-report': {
      const reply = letters.findLast(({ kind, from }) => kind === 'promise' && armyOf(from) === prompt.army);
      return reply?.kind === 'promise' ? written({ promised: reply.n, accepted: reply.accepted }) : () => false;
    }
    case 'allowed-times': {
      const sent = letters.find((letter) => letter.kind === 'accept' && letter.n === prompt.n);
      const reports = reportsFor(letters, prompt.n);
      if (sent?.kind === 'accept') return time(sent.value, 'no-time');
      return reports.size < quorum
        ? time(undefined, 'no-time')
        : time(highest([...reports.values()])?.value, 'any-time');
    }
    case 'proven-time':
      return time(votesSeen(position).find(({ generals }) => generals.length >= quorum)?.pair.value, 'no-time');
    case 'retry': {
      const beaten = Math.max(...letters.map((letter) => (letter.kind === 'reject' ? letter.promised : 0)));
      return (option) => option.kind === 'request' && option.value === null && option.n > beaten;
    }
    case 'has-accepted':
      return verdict(deduceHasAccepted(position, prompt.army, { n: prompt.n, value: prompt.value }).verdict);
    case 'is-chosen':
      return verdict(deduceIsChosen(position).verdict);
    case 'is-open':
      return verdict(deduceIsOpen(position).verdict);
    case 'duel-forever':
    case 'duel-recovers':
      return verdict('yes');
    case 'duel-two-times':
    case 'duel-must-end':
      return verdict('no');
    case 'two-generals':
      return (option) => option.kind === 'certainty' && option.after === 'never';
  }
}

/** The promises for a number, once for each general. */
function reportsFor(letters: readonly Letter[], n: number): ReadonlyMap<string, Pair | null> {
  return new Map(
    letters.flatMap((letter) => (letter.kind === 'promise' && letter.n === n ? [[letter.from, letter.accepted]] : [])),
  );
}

function highest(pairs: readonly (Pair | null)[]): Pair | null {
  return pairs.toSorted((a, b) => (b?.n ?? 0) - (a?.n ?? 0))[0] ?? null;
}

function answer(before: Notebook, request: Letter | undefined): Test {
  if (request?.kind !== 'prepare' && request?.kind !== 'accept') return () => false;
  const rejects = request.n < before.promised;
  const granted = { promised: request.n, accepted: request.kind === 'accept' ? request : before.accepted };
  const isWritten = written(rejects ? before : granted);
  return (option) => option.kind === 'move' && (option.reply.kind === 'reject') === rejects && isWritten(option);
}

function written({ promised, accepted }: Notebook): Test {
  return (option) =>
    'notebook' in option && option.notebook.promised === promised && samePair(option.notebook.accepted, accepted);
}

function count(wanted: number): Test {
  return (option) => option.kind === 'count' && option.count === Math.max(0, wanted);
}

function verdict(wanted: YesNoUnknown): Test {
  return (option) => option.kind === 'verdict' && option.verdict === wanted;
}

function time(value: string | undefined, otherwise: 'any-time' | 'no-time'): Test {
  return (option) =>
    value === undefined ? option.kind === otherwise : option.kind === 'time' && option.value === value;
}
