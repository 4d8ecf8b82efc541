/** Converts between the text fields of a general's form and the command that they describe. */
import type { NotebookChange, PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import type { ReplyDraft } from '../../../shared/paxos/answer.ts';
import { samePair, type Pair } from '../../../shared/paxos/letters.ts';
import { isBlank, numberIn, timeIn } from '../../letters/field-text.ts';

export type Answering = Extract<PlayerCommand, { type: 'answer' }>;

/** The notebook fields. A blank field leaves its entry unchanged. */
export interface EntryTexts {
  readonly promised: string;
  readonly acceptedNumber: string;
  readonly acceptedTime: string;
  /** The accepted entry is struck out. */
  readonly strike: string;
}

export interface AnswerTexts extends EntryTexts {
  readonly reply: string;
  /** What a promise reports about earlier accepts: nothing, or a pair. */
  readonly report: string;
  readonly reportNumber: string;
  readonly reportTime: string;
  /** The promised ballot number that a reject reports. */
  readonly named: string;
}

/** An entry that one press copies from the letter into the fields. */
export interface Copy {
  readonly entry: string;
  readonly copied: boolean;
  readonly toggle: () => void;
}

export const YES = 'yes';
export const NOTHING = 'nothing';
export const PAIR = 'pair';
/** No reply is sent. */
export const SILENCE = 'silence';

export const BLANK_ENTRY: EntryTexts = { promised: '', acceptedNumber: '', acceptedTime: '', strike: '' };
export const BLANK_ANSWER: AnswerTexts = {
  ...BLANK_ENTRY,
  reply: '',
  report: '',
  reportNumber: '',
  reportTime: '',
  named: '',
};

/** Null if a field is incomplete or invalid. */
export function entryIn(texts: EntryTexts): NotebookChange | null {
  const promised = isBlank(texts.promised) ? undefined : numberIn(texts.promised, 0);
  const accepted = acceptedIn(texts);
  if (promised === null || accepted === 'wrong') return null;
  return { ...(promised === undefined ? {} : { promised }), ...(accepted === undefined ? {} : { accepted }) };
}

function acceptedIn({ acceptedNumber, acceptedTime, strike }: EntryTexts): Pair | null | undefined | 'wrong' {
  if (strike === YES) return null;
  if (isBlank(acceptedNumber) && isBlank(acceptedTime)) return undefined;
  return pairIn(acceptedNumber, acceptedTime) ?? 'wrong';
}

function pairIn(number: string, time: string): Pair | null {
  const n = numberIn(number);
  const value = timeIn(time);
  return n === null || value === null ? null : { n, value };
}

function isEmpty(entry: NotebookChange): boolean {
  return Object.keys(entry).length === 0;
}

/** `wrong`: a field is missing or invalid, and shows its own error. `idle`: the command would do nothing. */
export type Meant = PlayerCommand | 'wrong' | 'idle';

export function answerIn(re: string, texts: AnswerTexts): Meant {
  const entry = entryIn(texts);
  const reply = replyIn(texts);
  if (entry === null || reply === 'wrong') return 'wrong';
  // No reply and no notebook entry means no command.
  if (reply === null && isEmpty(entry)) return 'idle';
  return { type: 'answer', re, entry, reply };
}

export function writingIn(texts: EntryTexts): Meant {
  const entry = entryIn(texts);
  if (entry === null) return 'wrong';
  return isEmpty(entry) ? 'idle' : { type: 'write', entry };
}

export function replyIn(texts: AnswerTexts): ReplyDraft | null | 'wrong' {
  switch (texts.reply) {
    case SILENCE:
      return null;
    case 'accepted':
      return { kind: 'accepted' };
    case 'reject': {
      const promised = numberIn(texts.named, 0);
      return promised === null ? 'wrong' : { kind: 'reject', promised };
    }
    case 'promise': {
      if (texts.report === NOTHING) return { kind: 'promise', accepted: null };
      const accepted = texts.report === PAIR ? pairIn(texts.reportNumber, texts.reportTime) : null;
      return accepted === null ? 'wrong' : { kind: 'promise', accepted };
    }
    default:
      return 'wrong';
  }
}

/** Converts an answer to form fields. Entries that the notebook already has stay blank. */
export function sheetOf(view: PlayerView, { entry, reply }: Pick<Answering, 'entry' | 'reply'>): AnswerTexts {
  return { ...BLANK_ANSWER, ...entryTexts(view, entry), ...replyTexts(reply) };
}

export function entryTexts({ notebook }: PlayerView, { promised, accepted }: NotebookChange): EntryTexts {
  const raises = promised !== undefined && promised !== notebook.promised;
  const changes = accepted !== undefined && !samePair(accepted, notebook.accepted);
  return {
    promised: raises ? String(promised) : '',
    acceptedNumber: changes && accepted !== null ? String(accepted.n) : '',
    acceptedTime: changes && accepted !== null ? accepted.value : '',
    strike: changes && accepted === null ? YES : '',
  };
}

function replyTexts(reply: ReplyDraft | null): Partial<AnswerTexts> {
  if (reply === null) return { reply: SILENCE };
  switch (reply.kind) {
    case 'accepted':
      return { reply: reply.kind };
    case 'reject':
      return { reply: reply.kind, named: String(reply.promised) };
    case 'promise': {
      const { kind, accepted } = reply;
      if (accepted === null) return { reply: kind, report: NOTHING };
      return { reply: kind, report: PAIR, reportNumber: String(accepted.n), reportTime: accepted.value };
    }
  }
}
