/** How a general answers a letter: in one tap in a battle, and elsewhere by writing first. Neither says which answer is right. */
import type { ReplyDraft } from '#shared/protocols/paxos/answer.ts';
import { samePair, type Pair, type Request } from '#shared/protocols/paxos/letters.ts';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import { applyNotebookChange, type NotebookChange, type PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { MoveDrafts } from '#client/game/seat/drafts.svelte.ts';
import type { Offer } from '#client/game/seat/offer.ts';
import { m } from '#messages';
import { pairSign } from '../words/letters.ts';
import type { MoveSender } from './offers.ts';
import { RED_MOVE_MS } from '#shared/engine/game/commands.ts';
import { isVersus } from '#shared/engine/game/mode.ts';

export const REPORT_KEYS = { nothing: 'N', accepted: 'R', remembered: undefined };

export interface ReportOption {
  readonly source: keyof typeof REPORT_KEYS;
  readonly report: Pair | null;
}

/** What a promise can report. After a slip in the notebook, that includes what the rules still require. */
export function reportOptionsOf({
  notebook: { accepted },
  acceptor: { accepted: remembered },
}: PlayerView): readonly ReportOption[] {
  return [
    { source: 'nothing', report: null },
    ...(accepted === null ? [] : [{ source: 'accepted', report: accepted } as const]),
    ...(remembered === null || samePair(remembered, accepted)
      ? []
      : [{ source: 'remembered', report: remembered } as const]),
  ];
}

/** A battle's stamps, each of which writes and replies. `shown` is the move that a hint points at. */
export function replyOffers(
  view: PlayerView,
  letter: Request,
  shown: PlayerCommand | null,
  sender: MoveSender,
): readonly Offer[] {
  const { id, n } = letter;
  const { promised } = view.notebook;
  const right = shown?.type === 'answer' && shown.re === id ? shown.reply : null;
  const reportIn = (reply: ReplyDraft | null): Pair | null => (reply?.kind === 'promise' ? reply.accepted : null);
  const offer = (name: string, title: string, entry: NotebookChange, reply: ReplyDraft): Offer => ({
    key: `${name} ${id}`,
    title,
    hinted: right?.kind === reply.kind && samePair(reportIn(right), reportIn(reply)),
    onpress: () => sender.submit({ type: 'answer', re: id, entry, reply }),
  });
  const refusal = offer('refuse', m.stamp_refuse(), {}, { kind: 'reject', promised });
  if (letter.kind === 'accept') {
    const entry = { promised: Math.max(n, promised), accepted: { n, value: letter.value } };
    return [offer('accept', m.desk_write_accept(), entry, { kind: 'accepted' }), refusal];
  }
  const reports = reportOptionsOf(view);
  const promises = reports.map(({ source, report }) => {
    const words = m.desk_write_promise({ n });
    const enclosed = m.desk_enclose_label({ entry: reportWords(report) });
    const promise = offer(`promise ${source}`, words, { promised: n }, { kind: 'promise', accepted: report });
    // With several possible reports, the report goes in the title, because it is what tells the stamps apart.
    return reports.length === 1 ? promise : { ...promise, title: enclosed, detail: m.desk_write_and_promise() };
  });
  return [...promises, refusal];
}

export const reportWords = (report: Pair | null): string => (report === null ? m.desk_nothing() : pairSign(report));

/** What a general has tapped towards an answer. `report` is undefined until they have chosen what to enclose. */
interface Sheet {
  readonly entry: NotebookChange;
  readonly report?: Pair | null;
}

/** Each letter has drafts of its own: one for each line of the notebook, and one for what is enclosed. */
export function draftedReplyFor(drafts: MoveDrafts, { notebook, acceptor }: PlayerView, letter: Request | null): Sheet {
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

const STEPS = ['write', 'report', 'reply'] as const;

export interface Progress {
  readonly current: (typeof STEPS)[number];
  readonly words: string;
}

/** The general's next step in answering. It depends only on their taps, so it doesn't reveal that a letter should be refused. */
export function replyProgressOf(view: PlayerView, letter: Request | null, drafts: MoveDrafts): Progress | null {
  if (letter === null) return null;
  const { entry, report } = draftedReplyFor(drafts, view, letter);
  const { promised, accepted } = applyNotebookChange(view.notebook, entry);
  if (letter.kind === 'accept') {
    if (!samePair(accepted, letter)) return { current: 'write', words: m.desk_how_write() };
    if (promised < letter.n) return { current: 'write', words: m.desk_how_raise({ n: letter.n }) };
  } else {
    if (promised !== letter.n) return { current: 'write', words: m.desk_how_write() };
    if (report === undefined) return { current: 'report', words: m.desk_enclose_first() };
  }
  return { current: 'reply', words: m.desk_how_reply() };
}

/** How to highlight a step's row of stamps. The reply is never `ahead`, because a refusal needs no earlier step. */
export function rowStep(progress: Progress | null, step: Progress['current']): 'current' | 'ahead' | undefined {
  if (progress === null) return undefined;
  if (progress.current === step) return 'current';
  return step !== 'reply' && STEPS.indexOf(step) > STEPS.indexOf(progress.current) ? 'ahead' : undefined;
}

/** The accepted proposal, if the general can't know whether it is chosen. Null once something has settled that, and in a raid. */
export function openQuestion(view: PlayerView): Pair | null {
  const { notebook, knowledge, order, sent, ends, mishap } = view;
  const { accepted } = notebook;
  if (accepted === null || order !== undefined || ends !== null || mishap !== null) return null;
  // After replacing a lower proposal, the desk's line explains that instead.
  const hasReplaced = sent.some((letter) => letter.kind === 'accepted' && letter.value !== accepted.value);
  return isOvertaken(view, accepted) || hasReplaced || knowledge.told.size + knowledge.known.size > 0 ? null : accepted;
}

/** Whether a higher proposal of another time has arrived, which shows that this one isn't chosen. */
export const isOvertaken = ({ received }: PlayerView, { n, value }: Pair): boolean =>
  [...received.values()].some(({ letter }) => letter.kind === 'accept' && letter.n >= n && letter.value !== value);

/** An explanation counts as read once it has been on screen for this long. */
const READING_MS = 8000;

/**
 * Whether the general may still be reading about their last reply. If so, it stays on the line, and a letter speaks for
 * itself. With a letter open, the answer is that of the moment at which it arrived, so the line changes only with a move.
 */
export function isReading({ received, sent, lastSentAt }: PlayerView, letter: Request | null, now: number): boolean {
  const arrival = received.get(letter?.id ?? '');
  if (arrival === undefined) return now < lastSentAt + READING_MS;
  return arrival.after === sent.length && arrival.firstAt < lastSentAt + READING_MS;
}

/** After this long without a letter, a general may wonder whether the game is still running. */
const QUIET_MS = 12_000;

/** How long a general has had no letter and sent none. Null until that is worth saying, and once they have been told the time. */
export function quietSecondsOf(
  { received, lastSentAt, knowledge, order, down, ended }: PlayerView,
  now: number,
): number | null {
  const since = Math.max(0, lastSentAt, ...[...received.values()].map(({ firstAt }) => firstAt));
  const isWaiting = knowledge.told.size === 0 && order === undefined && !down && !ended;
  return isWaiting && now - since >= QUIET_MS ? Math.floor((now - since) / 1000) : null;
}

/** The seconds that are left of a friend's raid, whose length everyone knows. Nothing reaches a seat that is down. */
export function raidSecondsOf({ header, down, at }: PlayerView, now: number): number | null {
  return down && isVersus(header) ? Math.max(0, Math.ceil((at + RED_MOVE_MS.raid - now) / 1000)) : null;
}
