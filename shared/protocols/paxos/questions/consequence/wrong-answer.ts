/** What kind of mistake a wrong option is, and the move or the claim that it stands for. */
import { acceptorOf, armiesOf, armyOf, proposerOf } from '#shared/engine/game/seats.ts';
import { newAcceptorState, stateFromNotebook } from '../../acceptor-state.ts';
import { toReply, type ReplyDraft } from '../../answer.ts';
import { judgeGeneral } from '../../general-rules.ts';
import { isRequest, type Letter, type Pair, type Reply, type Request } from '../../letters.ts';
import type { Notebook } from '../../notebook.ts';
import { timesNamed, unnamedTime } from '../knowledge.ts';
import type { Option, PaxosSeatPosition, Question } from '../question.ts';

export type Move =
  | { readonly type: 'answer'; readonly request: Request; readonly reply: Reply; readonly notebook: Notebook }
  | ({ readonly type: 'propose' } & Pair);

/** What an answer says must be true. With `holds: false`, it says the opposite. */
export type Claim = { readonly holds: boolean } & (
  | { readonly about: 'chosen'; readonly value: string | null }
  | { readonly about: 'open' }
  | { readonly about: 'accepted'; readonly army: number; readonly pair: Pair }
);

/** What a safe but needless answer does: it refuses a good letter, waits for too much, gives up a free choice, or is refused. */
export type Cost = 'refusal' | 'wait' | 'choice' | 'retry';

export type WrongAnswer =
  /** `position` includes the further replies that an answer to "how many more?" waits for. */
  | { readonly kind: 'unsafe'; readonly position: PaxosSeatPosition; readonly move: Move }
  | { readonly kind: 'claim'; readonly position: PaxosSeatPosition; readonly claim: Claim }
  | { readonly kind: 'needless'; readonly cost: Cost };

/** Null for the key, and for a misreading, a miscount or a needless doubt, which the explanation answers. */
export function wrongAnswerOf(question: Question, optionId: string): WrongAnswer | null {
  const { prompt, position, options, key, explanation } = question;
  const option = options.find(({ id }) => id === optionId);
  const right = options.find(({ id }) => id === key);
  if (option === undefined || right === undefined || option === right) return null;
  // Paxos Made Simple allows this answer, so it has no harm to show.
  if (explanation.misconceptions[optionId] === 'accepting-keeps-promise') return null;
  const isTooFew = option.kind === 'count' && right.kind === 'count' && option.count < right.count;
  const holds = option.id === 'yes';
  const isSure = holds || option.id === 'no';

  switch (prompt.form) {
    case 'answer-prepare':
    case 'answer-accept':
    case 'notebook-after-accept':
    case 'notebook-before-promise':
    case 'report':
      return generalsAnswer(position, option);
    case 'must-reject':
      return needless('refusal');
    case 'promises-needed': {
      if (!isTooFew) return needless('wait');
      const later = withMoreReplies(position, option.count, prompt.n, null);
      return proposal(later, prompt.n, highestReport(later, prompt.n) ?? unnamedTime(timesNamed(later)));
    }
    case 'allowed-times':
      if (option.kind === 'no-time') return needless('wait');
      if (right.kind === 'any-time') return needless('choice');
      return proposal(position, prompt.n, option.kind === 'time' ? option.value : freeTime(position, prompt.wish));
    case 'retry':
      return option.kind === 'request' && option.value !== null
        ? proposal(position, option.n, option.value)
        : needless('retry');
    case 'votes-needed': {
      if (!isTooFew) return needless('wait');
      const later = withMoreReplies(position, option.count, prompt.n, prompt.value);
      return claimed(later, { about: 'chosen', value: prompt.value, holds: true });
    }
    case 'proven-time':
      return option.kind === 'time' ? claimed(position, { about: 'chosen', value: option.value, holds: true }) : null;
    case 'is-chosen':
      return isSure ? claimed(position, { about: 'chosen', value: null, holds }) : null;
    case 'is-open':
      return isSure ? claimed(position, { about: 'open', holds }) : null;
    case 'has-accepted': {
      const { army, n, value } = prompt;
      return isSure ? claimed(position, { about: 'accepted', army, pair: { n, value }, holds }) : null;
    }
    case 'overlap':
    case 'read-report':
    case 'two-generals':
    case 'duel-two-times':
    case 'duel-forever':
    case 'duel-must-end':
    case 'duel-recovers':
      return null;
  }
}

const needless = (cost: Cost): WrongAnswer => ({ kind: 'needless', cost });
const claimed = (position: PaxosSeatPosition, claim: Claim): WrongAnswer => ({ kind: 'claim', position, claim });

function proposal(position: PaxosSeatPosition, n: number, value: string): WrongAnswer {
  return { kind: 'unsafe', position, move: { type: 'propose', n, value } };
}

/** What an officer who feels free would propose: their wish, unless their letters name it already. */
function freeTime(position: PaxosSeatPosition, wish: string): string {
  const named = timesNamed(position);
  return named.includes(wish) ? unnamedTime(named) : wish;
}

function highestReport({ letters }: PaxosSeatPosition, n: number): string | undefined {
  const reports = letters.flatMap((letter) => (letter.kind === 'promise' && letter.n === n && letter.accepted) || []);
  return reports.toSorted((a, b) => b.n - a.n)[0]?.value;
}

/** The position after `count` more promises for `n`, or with a `value` that many more acceptances. */
function withMoreReplies(
  position: PaxosSeatPosition,
  count: number,
  n: number,
  value: string | null,
): PaxosSeatPosition {
  const { armies, seat, letters } = position;
  const kind = value === null ? 'promise' : 'accepted';
  const hasReplied = (army: number): boolean =>
    letters.some((letter) => letter.kind === kind && letter.n === n && armyOf(letter.from) === army);
  const repliers = armiesOf(armies).filter((army) => !hasReplied(army));
  const more = repliers.slice(0, count).map((army): Letter => {
    const envelope = { id: `more-${army}`, re: '', from: acceptorOf(army), to: proposerOf(armyOf(seat)), n };
    return value === null
      ? { ...envelope, kind: 'promise', accepted: lastReportOf(letters, army) }
      : { ...envelope, kind: 'accepted', value };
  });
  return { ...position, letters: [...letters, ...more] };
}

function lastReportOf(letters: readonly Letter[], army: number): Pair | null {
  const promise = letters.findLast((letter) => letter.kind === 'promise' && armyOf(letter.from) === army);
  return promise?.kind === 'promise' ? promise.accepted : null;
}

/** A general's notebook, which follows from their replies if the question doesn't show it. */
export function notebookIn({ notebook, letters }: PaxosSeatPosition): Notebook {
  if (notebook !== null) return notebook;
  const granted = letters.filter((letter) => letter.kind === 'promise' || letter.kind === 'accepted');
  const vote = granted.findLast((letter) => letter.kind === 'accepted');
  return {
    promised: Math.max(0, ...granted.map(({ n }) => n)),
    accepted: vote === undefined ? null : { n: vote.n, value: vote.value },
  };
}

/** An option may give only the reply, the report or the notebook. The rest of the answer is then right. */
function generalsAnswer(position: PaxosSeatPosition, option: Option): WrongAnswer | null {
  const request = position.letters.findLast(isRequest);
  if (request === undefined) return null;
  const before = notebookIn(position);
  const report = option.kind === 'report' ? option.accepted : before.accepted;
  const granted: ReplyDraft = request.kind === 'accept' ? { kind: 'accepted' } : { kind: 'promise', accepted: report };
  const reply = toReply(option.kind === 'move' ? option.reply : granted, request, 'answer');
  const after = 'notebook' in option ? option.notebook : { ...before, promised: request.n };
  const acceptor = { ...stateFromNotebook(newAcceptorState(), before), boundTo: request.from };
  const findings = judgeGeneral(acceptor, { letter: request, before, after, reply }, 'textbook');
  return findings.some(({ severity }) => severity === 'unsafe')
    ? { kind: 'unsafe', position, move: { type: 'answer', request, reply, notebook: after } }
    : needless('refusal');
}
