/** Questions about a general's rules. `judgeGeneral` decides which option is right. */
import { textbookAnswer, toReply, type ReplyDraft } from '../answer.ts';
import { pairOf, type AcceptLetter, type Pair, type Request } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { findingsOnAct, generalIn, type Referee } from '../referee.ts';
import { acceptorOf } from '#shared/engine/game/seats.ts';
import type { Misconception } from './concepts.ts';
import { judged } from '#shared/learning/questions/candidates.ts';
import { withoutOption, type Candidate, type Draft } from './draft.ts';
import type { PaxosSeatPosition } from './question.ts';
import { QuestionGame } from './question-game.ts';
import type { Dice } from '#shared/engine/game/dice.ts';

type Move = readonly [ReplyDraft, Notebook, Misconception | null];

function isLegal(referee: Referee, request: Request, draft: ReplyDraft, notebook: Notebook): boolean {
  const reply = toReply(draft, request, 'reply');
  return findingsOnAct(referee, { type: 'answered', by: request.to, re: request.id, notebook, reply }).length === 0;
}

function judgedMoves(referee: Referee, request: Request, moves: readonly Move[]): readonly Candidate[] {
  return moves.map(([draft, notebook, misconception]) => ({
    choice: { kind: 'move', reply: toReply(draft, request, 'reply'), notebook },
    right: isLegal(referee, request, draft, notebook),
    misconception,
  }));
}

/** The options for the notebook that goes with a given reply, each judged by the referee. */
function judgedNotebooks(
  referee: Referee,
  request: Request,
  reply: ReplyDraft,
  notebooks: readonly (readonly [Notebook, Misconception | null])[],
): readonly Candidate[] {
  return judged(
    notebooks.map(([notebook, misconception]) => [{ kind: 'notebook', notebook }, misconception] as const),
    ({ notebook }) => isLegal(referee, request, reply, notebook),
  );
}

/** The first general accepts a time that nobody else accepts, so the other generals leave the choice open. */
function loneVote(setup: QuestionGame, value: string): Pair {
  const n = setup.nextNumber();
  setup.ballot(n, value, setup.generals.slice(1, setup.quorum + 1), [setup.general(0)]);
  return { n, value };
}

export function answerPrepareForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'general', { version });
  if (dice.pick([true, false, false])) loneVote(setup, setup.times[0]);
  const low = setup.nextNumber();
  const high = setup.nextNumber();
  const [promised, n] = dice.pick([
    [low, high],
    [high, low],
  ]);
  setup.exchange(promised, null, [setup.home]);
  const request = setup.arrive(n, null, setup.home);
  return prepareDraft(setup.referee, setup.notebookPosition(request), request);
}

export function prepareDraft(referee: Referee, position: PaxosSeatPosition, request: Request): Draft {
  const { promised, accepted } = generalIn(referee, request.to).acceptor;
  const { n } = request;
  const promise = { kind: 'promise', accepted } as const;
  const reject = { kind: 'reject', promised } as const;
  return {
    prompt: { form: 'answer-prepare' },
    position,
    candidates: judgedMoves(referee, request, [
      [promise, { promised: n, accepted }, 'lower-may-be-promised'],
      // A lower promise that leaves the notebook alone is only odd, so it would be an unfair wrong option.
      [promise, { promised, accepted }, n > promised ? 'memory-is-enough' : null],
      [reject, { promised, accepted }, 'promise-is-final'],
      [reject, { promised: n, accepted }, n > promised ? 'promise-is-final' : 'rejection-is-recorded'],
    ]),
    reason: { code: n > promised ? 'higher' : 'lower', n, promised },
  };
}

export function mustReject(dice: Dice): Draft {
  const setup = new QuestionGame(dice, 'general');
  const [first, second] = setup.times;
  loneVote(setup, first);
  const low = setup.nextNumber();
  const promised = setup.nextNumber();
  const high = setup.nextNumber();
  setup.exchange(promised, null, [setup.home]);
  const { acceptor } = generalIn(setup.referee, acceptorOf(setup.home));
  const request = (n: number, value: string | null) => ({ kind: 'request', n, value }) as const;
  return {
    prompt: { form: 'must-reject' },
    position: setup.notebookPosition(),
    candidates: judged(
      [
        [request(low, dice.pick([null, null, first, second])), null],
        [request(promised, second), 'promise-binds-value'],
        [request(high, null), 'promise-is-final'],
      ],
      ({ n, value }) => textbookAnswer(acceptor, setup.request(n, value, setup.home)).reply?.kind === 'reject',
    ),
    reason: { code: 'lower', n: low, promised },
  };
}

export function answerAccept(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'general', { version });
  const [first, value] = setup.times;
  loneVote(setup, first);
  const n = setup.nextNumber();
  // The general's promise is lost, so the officer does not hear of its vote and may propose another time.
  setup.answer(n, null, setup.home);
  setup.exchange(n, null, setup.back);
  const promised = dice.pick([true, false]) ? n : setup.nextNumber();
  if (promised > n) setup.exchange(promised, null, [setup.home]);
  const request = setup.arrive(n, value, setup.home);
  return acceptDraft(setup.referee, setup.notebookPosition(request), { ...request, kind: 'accept', value });
}

export function acceptDraft(referee: Referee, position: PaxosSeatPosition, request: AcceptLetter): Draft {
  const { promised, accepted: before } = generalIn(referee, request.to).acceptor;
  const { n, value } = request;
  const isChange = before !== null && before.value !== value;
  const kept = { promised, accepted: before };
  const written = { promised: Math.max(promised, n), accepted: { n, value } };
  const reject = { kind: 'reject', promised } as const;
  return {
    prompt: { form: 'answer-accept' },
    position,
    candidates: judgedMoves(referee, request, [
      [{ kind: 'accepted' }, written, 'lower-may-be-accepted'],
      [{ kind: 'accepted' }, kept, n < promised ? 'lower-may-be-accepted' : 'memory-is-enough'],
      [reject, kept, isChange ? 'value-never-changes' : 'promise-is-final'],
      [reject, written, 'rejection-is-recorded'],
    ]),
    reason:
      n < promised ? { code: 'lower', n, promised } : { code: before === null ? 'first-vote' : 'not-lower', n, value },
  };
}

export function notebookAfterForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'general', { version });
  const [first, value] = setup.times;
  const before = loneVote(setup, first);
  const promised = dice.pick([true, false]) ? before.n : setup.nextNumber();
  if (promised > before.n) setup.exchange(promised, null, [setup.home]);
  const n = setup.nextNumber();
  setup.exchange(n, null, setup.back);
  const request = setup.arrive(n, value, setup.home);
  const draft = raisePromiseDraft(setup.referee, setup.notebookPosition(request), {
    ...request,
    kind: 'accept',
    value,
  });
  // Paxos Made Simple doesn't raise the promise.
  return version === 1 ? draft : withoutOption(draft, 'accepting-keeps-promise');
}

/** For an accept whose number is higher than the promised one. */
export function raisePromiseDraft(referee: Referee, position: PaxosSeatPosition, request: AcceptLetter): Draft {
  const { promised, accepted: before } = generalIn(referee, request.to).acceptor;
  const { n, value } = request;
  return {
    prompt: { form: 'notebook-after-accept', n, value },
    position,
    candidates: judgedNotebooks(referee, request, { kind: 'accepted' }, [
      [{ promised: n, accepted: { n, value } }, null],
      [{ promised, accepted: { n, value } }, 'accepting-keeps-promise'],
      [{ promised: n, accepted: before }, 'value-never-changes'],
      [{ promised, accepted: before }, 'memory-is-enough'],
    ]),
    reason: { code: 'raises', n, promised },
  };
}

export function notebookBeforeForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'general', { version });
  const accepted = loneVote(setup, setup.times[0]);
  const n = setup.nextNumber();
  const request = setup.arrive(n, null, setup.home);
  return {
    prompt: { form: 'notebook-before-promise', n },
    position: setup.notebookPosition(request),
    candidates: judgedNotebooks(setup.referee, request, { kind: 'promise', accepted }, [
      [{ promised: n, accepted }, null],
      [{ promised: accepted.n, accepted }, 'memory-is-enough'],
      [{ promised: n, accepted: null }, 'promise-erases-vote'],
      [{ promised: n, accepted: { n, value: accepted.value } }, 'promises-are-votes'],
    ]),
    reason: { code: 'write-first', n },
  };
}

export function reportForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'general', { version });
  const [first, second] = setup.times;
  const variant = dice.pick(['one-vote', 'two-votes', 'vote-and-rejection', 'rejection'] as const);
  const oldest = variant === 'rejection' ? null : loneVote(setup, first);
  if (variant === 'two-votes') loneVote(setup, second);
  const rejected = variant.endsWith('rejection') ? { n: setup.nextNumber(), value: second } : null;
  if (rejected !== null) setup.exchange(rejected.n, null, setup.back);
  const promised = setup.nextNumber();
  setup.exchange(promised, null, [setup.home]);
  if (rejected !== null) setup.exchange(rejected.n, rejected.value, [setup.home]);
  const n = setup.nextNumber();
  const request = setup.arrive(n, null, setup.home);

  const value = generalIn(setup.referee, request.to).acceptor.accepted?.value ?? second;
  const draft = reportDraft(setup.referee, setup.position(), request, [
    [{ n: promised, value }, 'report-promised-number'],
    [rejected, 'report-unaccepted'],
    [oldest, 'report-first'],
  ]);
  // The later proposal of another time shows that the vote was never chosen, so hiding it could do no harm.
  return version > 1 && variant === 'vote-and-rejection' ? withoutOption(draft, 'report-nothing') : draft;
}

/** For a prepare that the general may grant. `mistaken`: reports to offer besides the right one and an empty one. */
export function reportDraft(
  referee: Referee,
  position: PaxosSeatPosition,
  request: Request,
  mistaken: readonly (readonly [Pair | null, Misconception])[],
): Draft {
  const { accepted } = generalIn(referee, request.to).acceptor;
  const { n } = request;
  const reports = [[accepted, null], [null, 'report-nothing'], ...mistaken] as const;
  return {
    prompt: { form: 'report', n },
    position,
    candidates: judged(
      reports.map(([pair, misconception]) => [{ kind: 'report', accepted: pair }, misconception] as const),
      (choice) => isLegal(referee, request, { kind: 'promise', accepted: choice.accepted }, { promised: n, accepted }),
    ),
    reason: accepted === null ? { code: 'no-vote' } : { code: 'last-vote', pair: accepted },
  };
}

/** The officer's side of a report: what it says about the general's notebook. */
export function readReportForm(dice: Dice): Draft {
  const setup = new QuestionGame(dice, 'officer');
  const army = setup.general(0);
  const vote = loneVote(setup, setup.times[0]);
  const n = setup.nextNumber(setup.home);
  const subject = dice.pick([army, army, army, setup.general(1)]);
  const request = setup.request(n, null, subject);
  const accepted = pairOf(generalIn(setup.referee, request.to).acceptor.accepted);
  setup.broadcast(n, null);
  const candidates = judgedNotebooks(setup.referee, request, { kind: 'promise', accepted }, [
    [{ promised: n, accepted }, null],
    [{ promised: n, accepted: { n, value: vote.value } }, 'report-promised-number'],
    [{ promised: n, accepted: vote }, 'report-unaccepted'],
    [{ promised: n, accepted: null }, 'promise-erases-vote'],
    [{ promised: vote.n, accepted: vote }, accepted === null ? null : 'report-promised-number'],
  ]);
  setup.exchange(n, null, dice.shuffled(setup.generals.slice(0, 2)));
  return {
    prompt: { form: 'read-report', army: subject },
    position: setup.position(),
    candidates,
    reason: { code: 'read-report', army: subject, n, accepted },
  };
}
