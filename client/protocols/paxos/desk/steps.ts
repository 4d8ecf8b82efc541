/**
 * The order of the steps at a Paxos desk, and how far the player has come. A step never says whether to promise or refuse,
 * or which number, report or time to pick, and it forbids nothing.
 */
import { acceptorsOf, isAcceptor, quorumOf } from '../../../../shared/engine/game/seats.ts';
import { isRequest, samePair, type Pair, type Request } from '../../../../shared/protocols/paxos/letters.ts';
import type { Notebook } from '../../../../shared/protocols/paxos/notebook.ts';
import { roundInHand, untold } from '../../../../shared/protocols/paxos/play/bots/officer-bot.ts';
import { enter, type NotebookChange, type PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import { isRefused } from '../../../../shared/protocols/paxos/play/patience.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Drafts } from '../../../game/seat/drafts.svelte.ts';
import type { Cast } from '../../../ui/words/protocol-words.ts';
import { doneWords } from '../lessons/next-step.ts';
import { hasReplied, lettersOf } from './pins.ts';

const NAMES = {
  read: m.desk_step_read,
  write: m.desk_write_row,
  report: m.desk_step_report,
  reply: m.desk_reply,
  ask: m.desk_ask,
  propose: m.desk_propose,
  announce: m.desk_announce_any,
  attack: m.desk_step_attack,
};
type Step = keyof typeof NAMES;
export type OfficerStep = 'ask' | 'propose' | 'announce' | 'attack';

/** The forts of the march have the keys A to L. */
const KEYS: Partial<Record<Step, string>> = { ask: 'Q', propose: 'P', announce: 'N', attack: 'T' };

export interface Progress {
  readonly steps: readonly Step[];
  readonly current: Step | null;
  /** How to take the current step. */
  readonly words?: string | undefined;
}

export const stepName = (step: Step): string => NAMES[step]();

export const namedSteps = <One extends Step>(steps: readonly One[]) =>
  steps.map((step) => ({ step, name: stepName(step), key: KEYS[step] ?? '' }));

/** How the row of stamps for a step is marked. A reply never lies ahead, because a refusal needs no other step. */
export function rowStep(progress: Progress | null, step: Step): 'current' | 'ahead' | undefined {
  if (!progress?.current) return undefined;
  const { steps, current } = progress;
  if (current === step) return 'current';
  return step !== 'reply' && steps.indexOf(step) > steps.indexOf(current) ? 'ahead' : undefined;
}

/** What a general has tapped towards an answer. `report` is undefined until they have chosen what to enclose. */
interface Sheet {
  readonly entry: NotebookChange;
  readonly report?: Pair | null;
}

/** Each letter has drafts of its own: one for each line of the notebook, and one for what is enclosed. */
export function sheetFor(drafts: Drafts, { notebook, acceptor }: PlayerView, letter: Request | null): Sheet {
  if (letter === null) return { entry: {} };
  const { id, n } = letter;
  const drafted = (part: keyof Notebook | 'report'): string | undefined => drafts.get(`${id} ${part}`);
  const entry = {
    ...(drafted('promised') && { promised: n }),
    ...(drafted('accepted') && letter.kind === 'accept' && { accepted: { n, value: letter.value } }),
  };
  // A general who has never accepted anything has no report to choose.
  const report = drafted('report') ?? ((notebook.accepted ?? acceptor.accepted) === null ? 'nothing' : undefined);
  if (report === undefined) return { entry };
  return { entry, report: report === 'nothing' ? null : (report === 'remembered' ? acceptor : notebook).accepted };
}

/** A general has nothing but letters to answer until an announcement or an order comes. */
export const expectsLetters = ({ seat, knowledge, order }: PlayerView): boolean =>
  isAcceptor(seat) && knowledge.told.size === 0 && order === undefined;

/** It follows the player's taps, and is the same for a letter that should be refused. */
export function generalProgress(view: PlayerView, letter: Request | null, drafts: Drafts): Progress {
  const { notebook } = view;
  const steps: readonly Step[] =
    letter?.kind === 'accept' ? ['read', 'write', 'reply'] : ['read', 'write', 'report', 'reply'];
  if (letter === null) return { steps, current: expectsLetters(view) ? 'read' : null };
  const { entry, report } = sheetFor(drafts, view, letter);
  const { promised, accepted } = enter(notebook, entry);
  if (letter.kind === 'accept') {
    if (!samePair(accepted, letter)) return { steps, current: 'write', words: m.desk_how_accept() };
    if (promised < letter.n) return { steps, current: 'write', words: m.desk_how_raise({ n: letter.n }) };
  } else {
    if (promised !== letter.n) return { steps, current: 'write', words: m.desk_how_promise({ n: letter.n }) };
    if (report === undefined) return { steps, current: 'report', words: m.desk_enclose_first() };
  }
  return { steps, current: 'reply', words: m.desk_how_reply() };
}

export function stepOf({ type }: PlayerCommand): OfficerStep {
  return type === 'prepare' ? 'ask' : type === 'accept' ? 'propose' : type === 'order' ? 'attack' : 'announce';
}

/** The step after the officer's last letter. It doesn't depend on any reply, so it gives nothing away. */
export function stepAfter({ sent, mishap }: PlayerView): OfficerStep {
  const kind = mishap === 'raid' ? undefined : sent.at(-1)?.kind;
  return kind === undefined ? 'ask' : kind === 'prepare' ? 'propose' : kind === 'accept' ? 'announce' : 'attack';
}

export interface Due {
  /** Null while the officer waits. */
  readonly step: OfficerStep | null;
  /** Replaces the usual prompt. */
  readonly words?: string;
  /** Going on with the round may be just as right. */
  readonly isOptional?: true;
}

/** The step that an officer's letters call for. `isRetryDue`: they have waited long enough. */
export function dueStep(view: PlayerView, isRetryDue: boolean): Due {
  const { battle, cunning, armies } = view.header;
  const { known, told } = view.knowledge;
  const quorum = quorumOf(armies);

  // An officer who has received an announcement has nothing left to prove.
  if (told.size > 0 || (known.size > 0 && untold(view).length === 0)) return lastStep(view);
  const last = view.sent.findLast(isRequest);
  if (known.size > 0)
    return { step: 'announce', words: last?.kind === 'accept' ? m.decide_claim() : m.desk_how_reports() };
  if (last === undefined || view.mishap === 'raid') return { step: 'ask' };
  const { highest, accepts } = view.proposer;
  if (!accepts.has(highest) && roundInHand(view) === highest) return { step: 'propose', words: m.desk_how_propose() };
  if (isRefused(view)) return afterRefusal(view, isRetryDue);
  if (battle && isRetryDue) return { step: 'ask', words: m.desk_how_silence() };
  // Resending helps against a lost letter, but not against one that is being held.
  const [promises, acceptances] = cunning
    ? [m.desk_await_promises, m.desk_await_acceptances]
    : [m.desk_how_await_promises, m.desk_how_await_acceptances];
  return { step: null, words: (accepts.has(last.n) ? acceptances : promises)({ quorum }) };
}

/** The same without a coach. It never counts promises or acceptances, so it can't reveal that a majority is in hand. */
export function unaidedStep(view: PlayerView, isRetryDue: boolean, cast: Cast): Due {
  const last = view.sent.at(-1);
  if (view.knowledge.told.size > 0 || view.order !== undefined || last?.kind === 'announce') return lastStep(view);
  if (last === undefined || !isRequest(last) || view.mishap === 'raid')
    return { step: 'ask', words: m.table_first_letter() };
  if (isRefused(view)) return afterRefusal(view, isRetryDue);
  const words = unaidedWords(view, last, cast);
  const isAnswered = acceptorsOf(view.header.armies).every((general) => hasReplied(view, general, last));
  if (isAnswered && last.n === view.proposer.highest) return { step: stepAfter(view), words };
  return isRetryDue ? { step: 'ask', words: m.desk_unaided_silence(), isOptional: true } : { step: null, words };
}

/** Names the latest general to agree, in the same words whether or not that makes a majority. */
function unaidedWords(view: PlayerView, { kind, n }: Request, { label }: Cast): string {
  const [agreement, waiting, news] =
    kind === 'prepare'
      ? ['promise', m.desk_unaided_propose, m.desk_unaided_promised]
      : ['accepted', m.desk_unaided_announce, m.desk_unaided_accepted];
  const reply = lettersOf(view).findLast((one) => 're' in one && one.kind === agreement && one.n === n);
  return reply === undefined ? waiting() : news({ who: label(reply.from), n });
}

function afterRefusal({ header, proposer }: PlayerView, isRetryDue: boolean): Due {
  return header.battle && !isRetryDue
    ? { step: null, words: m.desk_how_back_off() }
    : { step: 'ask', words: m.desk_how_refused({ n: proposer.highest }) };
}

function lastStep(view: PlayerView): Due {
  return view.order === undefined
    ? { step: 'attack', words: m.desk_how_order() }
    : { step: null, words: doneWords(view) };
}
