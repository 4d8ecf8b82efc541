/** Which answers a general may give, and which one its duty asks for (SPEC.md, "Correct answers"). */
import { hasVoted, hasVotedOther, type AcceptorState } from './acceptor-state.ts';
import {
  pairOf,
  type AcceptLetter,
  type Letter,
  type Pair,
  type PrepareLetter,
  type Reply,
  type Request,
} from './letters.ts';
import type { Notebook } from './notebook.ts';
import type { RuleSettings } from './settings.ts';

/** A reply without its addresses and numbers, which follow from the answered letter. */
export type ReplyDraft =
  | { readonly kind: 'promise'; readonly accepted: Pair | null }
  | { readonly kind: 'accepted' }
  | { readonly kind: 'reject'; readonly promised: number };

export interface GeneralAnswer {
  readonly notebook: Notebook;
  readonly reply: ReplyDraft | null;
}

type AcceptRule = RuleSettings['acceptRule'];

/** May a general refuse this letter? It may always be silent; a refusal needs a cause (L1). */
export function mayReject(acceptor: AcceptorState, request: Request, acceptRule: AcceptRule): boolean {
  return request.kind === 'prepare'
    ? mayRejectPrepare(acceptor, request)
    : mayRejectAccept(acceptor, request, acceptRule);
}

function mayRejectPrepare(acceptor: AcceptorState, { n, from }: PrepareLetter): boolean {
  return n < acceptor.promised || (n === acceptor.promised && acceptor.boundTo !== from);
}

function mayRejectAccept(acceptor: AcceptorState, { n, value }: AcceptLetter, acceptRule: AcceptRule): boolean {
  if (n < acceptor.promised || hasVotedOther(acceptor, n, value)) return true;
  return acceptRule === 'seed' && n > acceptor.promised;
}

/** The textbook answer: the general grants whatever it may, and refuses the rest with its promised number. */
export function textbookAnswer(acceptor: AcceptorState, request: Request): GeneralAnswer {
  const { promised, accepted } = acceptor;
  const refusal: GeneralAnswer = { notebook: { promised, accepted }, reply: { kind: 'reject', promised } };
  if (request.kind === 'prepare') {
    if (mayRejectPrepare(acceptor, request)) return refusal;
    return { notebook: { promised: request.n, accepted }, reply: { kind: 'promise', accepted } };
  }
  const { n, value } = request;
  if (hasVotedOther(acceptor, n, value)) return refusal;
  if (hasVoted(acceptor, n, value)) return { notebook: { promised, accepted }, reply: { kind: 'accepted' } };
  if (n < promised) return refusal;
  return { notebook: { promised: n, accepted: { n, value } }, reply: { kind: 'accepted' } };
}

/** The right answer nearest to a given one. A refusal, silence or a silent vote is kept wherever it is allowed. */
export function nearestRightAnswer(
  acceptor: AcceptorState,
  request: Request,
  given: { readonly reply: ReplyDraft['kind'] | null; readonly voted: boolean },
  acceptRule: AcceptRule,
): GeneralAnswer {
  const { promised, accepted } = acceptor;
  const dutiful = textbookAnswer(acceptor, request);
  if (given.reply === 'reject' && mayReject(acceptor, request, acceptRule)) {
    return { notebook: { promised, accepted }, reply: { kind: 'reject', promised } };
  }
  if (given.reply !== null) return dutiful;
  const votes = given.voted && dutiful.reply?.kind === 'accepted';
  return { notebook: votes ? dutiful.notebook : { promised, accepted }, reply: null };
}

/** Whether the reply fits the letter: `promise` fits a prepare, `accepted` an accept, and `reject` either. */
export function replyFits({ kind }: ReplyDraft, letter: Letter): letter is Request {
  if (letter.kind === 'prepare') return kind !== 'accepted';
  return letter.kind === 'accept' && kind !== 'promise';
}

export function toReply(draft: ReplyDraft, request: Request, id: string): Reply {
  const { n, id: re, from: to, to: from } = request;
  // One literal for each kind, because a game keeps all letters. Spreading would take five times the memory.
  switch (draft.kind) {
    case 'promise':
      return { id, from, to, n, re, kind: 'promise', accepted: pairOf(draft.accepted) };
    case 'reject':
      return { id, from, to, n, re, kind: 'reject', promised: draft.promised };
    case 'accepted':
      if (request.kind !== 'accept') throw new TypeError('only an accept can be answered with accepted');
      return { id, from, to, n, re, kind: 'accepted', value: request.value };
  }
}
