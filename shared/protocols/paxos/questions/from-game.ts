/** Turns a decision in a real game into a question about what that seat had read. The game's referee supplies the key. */
import { letterSentBy, type GameEvent } from '../play/events.ts';
import type { GameHeader } from '../play/header.ts';
import { foldEvents } from '../play/game.ts';
import { hasVoted } from '../acceptor-state.ts';
import { isRequest, samePair, type Letter, type Pair, type Request } from '../letters.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { valueSent } from '../proposer-state.ts';
import { findingsOnAct, generalIn, knowledgeOf, officerIn, type Referee } from '../referee.ts';
import type { RuleId } from '../rules.ts';
import { acceptorOf, isProposer, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { conceptOfRule, type Concept, type Misconception } from './concepts.ts';
import { hasOneKey, questionOf, type Draft } from './draft.ts';
import { judged } from '#shared/learning/questions/candidates.ts';
import { versionOfSeed } from '#shared/learning/questions/question.ts';
import { acceptDraft, prepareDraft, raisePromiseDraft, reportDraft } from './general-forms.ts';
import { isChosenDraft } from './knowledge-forms.ts';
import { positionFromLetters, votesSeen } from './knowledge.ts';
import { countCandidates } from './officer-forms.ts';
import type { Choice, PaxosSeatPosition, Question, Reason } from './question.ts';
import { Dice } from '#shared/engine/game/dice.ts';

/** The fields of a player's command that identify the decision to ask about. */
export type QuestionedMove =
  | { readonly type: 'answer'; readonly re: string }
  | { readonly type: 'accept' | 'claim'; readonly n: number; readonly value: string }
  | { readonly type: 'prepare' | 'write' | 'announce' | 'order' };

export interface QuestionedTurn {
  readonly seat: Seat;
  readonly move: QuestionedMove;
  /** The rule that the move broke. The question is about that rule. */
  readonly rule: RuleId | null;
}

/** Longer positions don't fit on a projector. */
const MAX_LETTERS = 36;
const MAX_HISTORY = 8;

type Drafted = readonly [Concept, Draft] | null;

/**
 * `before`: the events before the move. `mendsNotebook`: a general's notebook is imagined to agree with their replies.
 * Null if no fair question fits the position.
 */
export function questionBeforeMove(
  header: GameHeader,
  before: readonly GameEvent[],
  turn: QuestionedTurn,
  seed: string,
  mendsNotebook = false,
): Question | null {
  if (header.letters === 'announcements') return null;
  const { referee } = foldEvents(header, before);
  const { seat } = turn;
  if (mendsNotebook && !isProposer(seat)) {
    const general = generalIn(referee, seat);
    general.notebook = { promised: general.acceptor.promised, accepted: general.acceptor.accepted };
  }
  const position = positionFromLetters(header, seat, lettersOf(referee, before, seat), knowledgeOf(referee, seat));
  const drafted = draftOf(referee, position, turn, header.wishes, versionOfSeed(seed));
  if (drafted === null) return null;
  const [concept, draft] = drafted;
  if (!hasOneKey(draft) || draft.position.letters.length > MAX_LETTERS) return null;
  return questionOf(concept, draft, new Dice(seed));
}

function lettersOf({ messages }: Referee, events: readonly GameEvent[], seat: Seat): readonly Letter[] {
  return events.flatMap((event) => {
    const isArrival = event.type === 'delivered';
    const letter = isArrival ? letterOf(messages, event.letter) : letterSentBy(event);
    return letter !== null && (isArrival ? letter.to : letter.from) === seat ? [letter] : [];
  });
}

function draftOf(
  referee: Referee,
  position: PaxosSeatPosition,
  turn: QuestionedTurn,
  wishes: GameHeader['wishes'],
  version: number,
): Drafted {
  const { seat, move, rule } = turn;
  switch (move.type) {
    case 'answer': {
      const request = position.letters.find(({ id, to }) => id === move.re && to === seat);
      return request !== undefined && isRequest(request) ? onRequest(referee, position, request, rule, version) : null;
    }
    case 'accept':
      if (!isProposer(seat)) return null;
      return rule === 'O1' || rule === 'O2'
        ? onPromises(referee, position, seat, move.n)
        : onValue(referee, position, seat, move, wishes[seat] ?? move.value);
    case 'claim':
      return onVotes(referee, position, move);
    case 'announce':
    case 'order':
      return position.letters.length > MAX_LETTERS ? null : ['knowing', isChosenDraft(position)];
    case 'prepare':
    case 'write':
      return null;
  }
}

function onRequest(
  referee: Referee,
  history: PaxosSeatPosition,
  request: Request,
  rule: RuleId | null,
  version: number,
): Drafted {
  const { acceptor, notebook } = generalIn(referee, request.to);
  const { promised, accepted } = acceptor;
  // After an earlier slip in the notebook, the key would depend on something that the position doesn't show.
  if (notebook.promised !== promised || !samePair(notebook.accepted, accepted)) return null;
  const position = { ...history, letters: [request], notebook };
  if (request.kind === 'accept') {
    if (request.n === accepted?.n || hasVoted(acceptor, request.n, request.value)) return null;
    // Paxos Made Simple doesn't raise the promise, so only version 1 asks about that.
    const mayRaise = version === 1 && request.n > promised && (rule === 'G9' || referee.settings.acceptRule === 'seed');
    return ['accepting', (mayRaise ? raisePromiseDraft : acceptDraft)(referee, position, request)];
  }
  if (request.n === promised) return null;
  const isAboutReport = rule === null ? accepted !== null : conceptOfRule(rule) === 'reporting';
  if (request.n < promised || !isAboutReport) return ['promising', prepareDraft(referee, position, request)];
  return accepted === null ? null : ['reporting', onReport(referee, history, position, request, accepted)];
}

/** Shows the exchanges since the general's last vote instead of the notebook, if there are few enough. */
function onReport(
  referee: Referee,
  history: PaxosSeatPosition,
  position: PaxosSeatPosition,
  request: Request,
  vote: Pair,
): Draft {
  const exchanges = history.letters.flatMap((reply) => {
    const answered = 're' in reply ? letterOf(referee.messages, reply.re) : null;
    return answered === null ? [] : [answered, reply];
  });
  const voted = exchanges.findIndex((letter) => letter.kind === 'accepted' && samePair(letter, vote));
  const recent = exchanges.slice(voted - 1);
  const isShort = voted > 0 && recent.length <= MAX_HISTORY;
  const rejected = recent.flatMap((letter) => (letter.kind === 'accept' && letter.n !== vote.n ? [letter] : [])).at(-1);
  const { promised } = generalIn(referee, request.to).acceptor;
  return reportDraft(referee, isShort ? { ...history, letters: [...recent, request] } : position, request, [
    [{ n: promised, value: vote.value }, 'report-promised-number'],
    [isShort && rejected !== undefined ? { n: rejected.n, value: rejected.value } : null, 'report-unaccepted'],
    [{ n: request.n, value: vote.value }, 'report-promised-number'],
  ]);
}

function onPromises(referee: Referee, position: PaxosSeatPosition, seat: Proposer, n: number): Drafted {
  const { quorum, settings } = referee;
  const generals = [...(officerIn(referee, seat).proposer.promises.get(n)?.keys() ?? [])].sort((a, b) => a - b);
  const promises = position.letters.filter(({ kind }) => kind === 'promise');
  const current = promises.filter((letter) => numberOf(letter) === n);
  const others = promises.filter(({ from }) => !current.some((letter) => letter.from === from));
  const stale = [...new Map(others.map((letter) => [letter.from, letter])).values()];
  const key = quorum - generals.length;
  const letters = position.letters.filter((letter) => numberOf(letter) === n || stale.includes(letter));
  const draft: Draft = {
    prompt: { form: 'promises-needed', n },
    position: { ...position, letters, votes: null },
    candidates: countCandidates(key, [
      [Math.max(0, key - stale.length), 'old-promises-count'],
      [Math.max(0, quorum - current.length), 'duplicates-count'],
      [0, 'minority-is-enough'],
      [settings.armies - generals.length, 'majority-is-not-enough'],
      [key - 1, 'minority-is-enough'],
    ]),
    reason: { code: 'promises', n, generals },
  };
  return [stale.length > 0 || current.length > generals.length ? 'unreliable' : 'majorities', draft];
}

function onValue(
  referee: Referee,
  position: PaxosSeatPosition,
  seat: Proposer,
  { n, value }: Pair,
  wish: string,
): Drafted {
  const { proposer } = officerIn(referee, seat);
  const promises = [...(proposer.promises.get(n)?.values() ?? [])];
  const reports = promises.filter((report) => report !== null);
  const [highest] = reports.toSorted((a, b) => b.n - a.n);
  const sent = valueSent(proposer, n);
  const verdictOn = (time: string) =>
    findingsOnAct(referee, {
      type: 'sent',
      letter: { id: '', kind: 'accept', from: seat, to: acceptorOf(1), n, value: time },
    });
  const times = [...new Set([value, ...reports.map((report) => report.value), wish, ...(sent === null ? [] : [sent])])];
  // If part of the promises would allow another time, both answers can be defended.
  const isAmbiguous = times.some((time) => verdictOn(time).some(({ rule }) => rule === 'D4'));
  if (promises.length < referee.quorum || isAmbiguous) return null;

  const isFree = sent === null && highest === undefined;
  const beliefIn = (time: string): Misconception => {
    if (isFree) return 'first-proposal-wins';
    const count = reports.filter((report) => report.value === time).length;
    if (count !== 1) return count === 0 ? 'own-value' : 'most-frequent';
    return sent === null && reports[0]?.value === time ? 'first-delivered' : 'last-delivered';
  };
  const choices: readonly (readonly [Choice, Misconception])[] = [
    ...times.map((time) => [{ kind: 'time', value: time }, beliefIn(time)] as const),
    [{ kind: 'any-time' }, 'own-value'],
    [{ kind: 'no-time' }, 'majority-is-not-enough'],
  ];
  const byReports: Reason = highest ? { code: 'highest-report', pair: highest } : { code: 'none-reported', n };
  const draft: Draft = {
    prompt: { form: 'allowed-times', n, wish },
    position: { ...position, letters: position.letters.filter((letter) => numberOf(letter) === n), votes: null },
    candidates: judged(choices, (choice) =>
      choice.kind === 'time' ? !isFree && verdictOn(choice.value).length === 0 : isFree && choice.kind === 'any-time',
    ),
    reason: sent === null ? byReports : { code: 'already-sent', pair: { n, value: sent } },
  };
  return ['choosing', draft];
}

function onVotes({ quorum, settings }: Referee, position: PaxosSeatPosition, { n, value }: Pair): Drafted {
  const pair = { n, value };
  const forValue = votesSeen(position).filter((seen) => seen.pair.value === value);
  const generals = forValue.find((seen) => seen.pair.n === n)?.generals ?? [];
  if (generals.length === 0) return position.letters.length > MAX_LETTERS ? null : ['knowing', isChosenDraft(position)];
  const key = Math.max(0, quorum - generals.length);
  const underAnyNumber = new Set(forValue.flatMap((seen) => seen.generals)).size;
  const letters = position.letters.filter(
    (letter) => numberOf(letter) === n || (letter.kind === 'accepted' && letter.value === value),
  );
  // A vote that only a later promise reported would be missing from these letters.
  const shown = votesSeen({ ...position, letters }).find((seen) => samePair(seen.pair, pair));
  const draft: Draft = {
    prompt: { form: 'votes-needed', ...pair },
    position: shown?.generals.length === generals.length ? { ...position, letters } : position,
    candidates: countCandidates(key, [
      [Math.max(0, quorum - underAnyNumber), 'numbers-add-up'],
      [0, 'promises-are-votes'],
      [settings.armies - generals.length, 'everyone-must-accept'],
      [key + 1, 'everyone-must-accept'],
    ]),
    reason: { code: key === 0 ? 'proven' : 'votes', pair, generals },
  };
  return ['chosen', draft];
}

function numberOf(letter: Letter): number | null {
  return letter.kind === 'announce' ? null : letter.n;
}
