/**
 * Works out the answers to questions about Paxos from the referee's rules and an exhaustive search. It rebuilds the seat's
 * state from the position alone, so it also shows that a question gives all that it needs.
 */
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { newView, viewEvent, type PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { castVote, recordGrant, newAcceptorState } from '#shared/protocols/paxos/acceptor-state.ts';
import { textbookAnswer, mayReject, toReply, type ReplyDraft } from '#shared/protocols/paxos/answer.ts';
import { judgeGeneral } from '#shared/protocols/paxos/general-rules.ts';
import { canProve } from '#shared/protocols/paxos/knowledge.ts';
import { isRequest, type Letter, type Request } from '#shared/protocols/paxos/letters.ts';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import { judgeProposal } from '#shared/protocols/paxos/officer-rules.ts';
import { acceptorsOf, armyOf, quorumOf, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { RuleSettings } from '#shared/protocols/paxos/settings.ts';
import { questionForPlayer } from '#shared/protocols/paxos/questions/generate.ts';
import {
  TIMES,
  type Option,
  type PaxosSeatPosition,
  type Question,
} from '#shared/protocols/paxos/questions/question.ts';
import { isLong } from '../../../support/seeds.ts';
import {
  hasVoted,
  labelsIn,
  newTimeIsChoosable,
  searchVerdict,
  someTimeIsChosen,
  type Statement,
} from './exhaustive-search.ts';

export function emptyView(seat: Seat, settings: Partial<RuleSettings> = {}): PlayerView {
  const rules = { armies: 3, acceptRule: 'textbook', tent: 'separate', ...settings } as const;
  return newView({ format: RECORD_FORMAT, id: 'test', level: 'exam', wish: null, ...rules }, seat);
}

/** An officer's view, rebuilt from its letters alone. */
export function officerView({
  armies,
  seat,
  letters,
}: Pick<PaxosSeatPosition, 'armies' | 'seat' | 'letters'>): PlayerView {
  const view = emptyView(seat, { armies });
  for (const letter of letters) {
    if (letter.to === seat) viewEvent(view, { at: 0, type: 'delivered', letter });
    else if (isRequest(letter)) viewEvent(view, { at: 0, type: 'sent', letter });
  }
  return view;
}

export function statementOf({ prompt, position }: Question): Statement {
  if (prompt.form === 'has-accepted') return hasVoted(prompt.army, prompt.n);
  return prompt.form === 'is-chosen' ? someTimeIsChosen : newTimeIsChoosable(labelsIn(position).values);
}

/** Equal for questions that differ only in the names of armies and times, or in the width of gaps between numbers. */
export function shapeOf({ prompt, position }: Question): string {
  const { numbers, values } = labelsIn(position);
  const relabel = (key: string, item: unknown): unknown => {
    if (key === 'value') return values.indexOf(String(item));
    if (key === 'n' || key === 'promised') return numbers.indexOf(Number(item));
    return ['id', 're', 'from', 'to', 'army'].includes(key) ? undefined : item;
  };
  const pasts = acceptorsOf(3).map((general) => {
    const letters = position.letters.filter(({ from, to }) => from === general || to === general);
    const isHome = armyOf(general) === armyOf(position.seat);
    const isAsked = 'army' in prompt && prompt.army === armyOf(general);
    const contents = [...new Set(letters.map((letter) => JSON.stringify(letter, relabel)))].sort();
    return JSON.stringify([contents, isHome ? position.votes : null, isAsked], relabel);
  });
  const gaps = numbers.map((n) => n > 1 && !numbers.includes(n - 1));
  return JSON.stringify([prompt, position.seat[0], gaps, pasts.sort()], relabel);
}

function generalAllows({ prompt, position }: Question, option: Option): boolean {
  const acceptor = newAcceptorState();
  const { letters, notebook } = position;
  if (notebook?.accepted) castVote(acceptor, notebook.accepted, 'P9');
  recordGrant(acceptor, notebook?.promised ?? 0, 'P9');
  for (const letter of letters) {
    if (letter.kind === 'accepted') castVote(acceptor, letter, letter.to);
    if (letter.kind === 'promise') recordGrant(acceptor, letter.n, letter.to);
  }
  if (option.kind === 'request') {
    const address = { id: 'x', from: 'P9', to: 'A1', n: option.n } as const;
    const { value } = option;
    const request: Request = value === null ? { ...address, kind: 'prepare' } : { ...address, kind: 'accept', value };
    return mayReject(acceptor, request, 'seed');
  }
  const letter = letters.findLast(isRequest) as Request;
  const before = { promised: acceptor.promised, accepted: acceptor.accepted };
  const dutiful = textbookAnswer(acceptor, letter);
  const isLegal = (draft: ReplyDraft | null, after: Notebook): boolean =>
    (['textbook', 'seed'] as const).some((acceptRule) => {
      const reply = draft && toReply(draft, letter, 'reply');
      return judgeGeneral(acceptor, { letter, before, after, reply }, acceptRule).every(
        ({ severity }) => severity === 'odd',
      );
    });
  if (option.kind === 'move') return isLegal(option.reply, option.notebook);
  if (option.kind === 'notebook') return isLegal(dutiful.reply, option.notebook);
  if (option.kind === 'report') return isLegal({ kind: 'promise', accepted: option.accepted }, dutiful.notebook);
  throw new Error(`no check for ${prompt.form}`);
}

function officerAllows({ prompt, position }: Question, option: Option): boolean {
  const { armies, letters } = position;
  const quorum = quorumOf(armies);
  const maySend = ({ proposer }: PlayerView, n: number, value: string | null): boolean =>
    judgeProposal(proposer, quorum, { n, value, foreign: false }).every(({ severity }) => severity === 'odd');
  const view = officerView(position);
  const repliers = (kind: string, n: number): readonly Seat[] =>
    letters.filter((one) => one.kind === kind && 'n' in one && one.n === n).map(({ from }) => from);
  /** Whether exactly this many more replies reach the goal. */
  const needs = (
    count: number,
    n: number,
    reply: (from: Acceptor) => Letter,
    goal: (later: PlayerView) => boolean,
  ): boolean => {
    const more = acceptorsOf(armies)
      .map(reply)
      .filter(({ kind, from }) => !repliers(kind, n).includes(from));
    const reaches = (added: number): boolean =>
      goal(officerView({ ...position, letters: [...letters, ...more.slice(0, added)] }));
    return reaches(count) && (count === 0 || !reaches(count - 1));
  };
  const count = option.kind === 'count' ? option.count : NaN;
  const address = { id: 'more', re: 'x', to: 'P1' } as const;
  const to = position.seat as typeof address.to;

  if (prompt.form === 'promises-needed') {
    const { n } = prompt;
    return needs(
      count,
      n,
      (from) => ({ ...address, to, from, kind: 'promise', n, accepted: null }),
      (later) => maySend(later, n, '06:00'),
    );
  }
  if (prompt.form === 'votes-needed') {
    const { n, value } = prompt;
    return needs(
      count,
      n,
      (from) => ({ ...address, to, from, kind: 'accepted', n, value }),
      ({ knowledge }) => canProve(knowledge, prompt, quorum),
    );
  }
  if (prompt.form === 'overlap') {
    const groups = Array.from({ length: 2 ** armies }, (_, mask) =>
      acceptorsOf(armies).filter((__, i) => (mask >> i) % 2 === 1),
    );
    const shared = groups
      .filter(({ length }) => length >= quorum)
      .map((group) => group.filter((one) => repliers('promise', prompt.n).includes(one)).length);
    return count === Math.min(...shared);
  }
  if (prompt.form === 'allowed-times') {
    const meant = option.kind === 'time' ? [option.value] : TIMES.filter(() => option.kind === 'any-time');
    return TIMES.filter((value) => maySend(view, prompt.n, value)).join() === meant.join();
  }
  if (prompt.form === 'proven-time')
    return [...view.knowledge.known.keys()].join() === (option.kind === 'time' ? option.value : '');
  if (option.kind === 'request') return maySend(view, option.n, option.value) && option.n > view.highestSeen;
  if (prompt.form === 'read-report' && option.kind === 'notebook') {
    const promise = letters.find(({ from }) => from === `A${prompt.army}`);
    return (
      promise?.kind === 'promise' &&
      JSON.stringify(option.notebook) === JSON.stringify({ promised: promise.n, accepted: promise.accepted })
    );
  }
  throw new Error(`no check for ${prompt.form}`);
}

const searched = new Map<string, string | undefined>();

/** Null for a duel, which has no position to judge, and for a position that is too large to search. */
export function rightOptions(question: Question): readonly (string | undefined)[] | null {
  const { concept, prompt, position, options } = question;
  if (prompt.form.startsWith('duel')) return null;
  if (concept !== 'knowing') {
    const isRight = position.seat.startsWith('A') ? generalAllows : officerAllows;
    return options.filter((option) => isRight(question, option)).map(({ id }) => id);
  }
  if (position.armies > 3 || position.letters.some(({ kind }) => kind === 'announce')) return null;
  if (labelsIn(position).numbers.length > (isLong ? 3 : 2)) return null;
  const shape = shapeOf(question);
  if (!searched.has(shape)) searched.set(shape, searchVerdict(position, statementOf(question)));
  return [searched.get(shape)];
}

/** Questions that no concept's generator gives. */
export const QUESTIONS_IN_GAMES = [
  questionForPlayer('two-generals', 'seed', emptyView('P1', { armies: 2, letters: 'announcements' })),
];
