/** A general's state on the march: which waiting letter is open on the desk, and how its reply travels. */
import { untrack } from 'svelte';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { ReplyDraft } from '#shared/protocols/paxos/answer.ts';
import { isRequest, type Reply } from '#shared/protocols/paxos/letters.ts';
import { envelopeOf, type MarchMove, type PageAnswer } from '#shared/protocols/paxos/march/events.ts';
import { atFort } from '#shared/protocols/paxos/march/header.ts';
import {
  pendingEnvelopes,
  floodedGeneral,
  pagesInEnvelope,
  type MarchView,
  type PendingRequest,
} from '#shared/protocols/paxos/march/view.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PinnedCard } from '#client/ui/board/pieces.ts';
import { m } from '#messages';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { fortName } from '../../words/forts.ts';
import { ballotLabel, kindWords } from '../../words/letters.ts';
import type { MarchDeskState } from './at-desk.svelte.ts';
import { letterSummaryWords, letterSubjectWords } from './reading.ts';
import { isVanguards } from '#shared/protocols/paxos/forts.ts';

/** After news has interrupted the general, letters open by themselves again once the gate has been empty for this long. */
const PAUSE_MS = 3000;

const isLate = ({ letter }: PendingRequest): boolean => isVanguards(letter.id);

/** Friends' letters come before the vanguard's, and are ordered by how near their fort is to the army. */
const byUrgency = (a: PendingRequest, b: PendingRequest): number =>
  Number(isLate(a)) - Number(isLate(b)) || (isLate(a) ? 0 : a.fort - b.fort);

/**
 * The friends' letters in the order in which they would open. One that arrives at an empty desk stays first, however
 * urgent the next may be. So a reload, and the instructor's view of this seat, open the letter that the general has been
 * reading.
 */
function inTurn(view: MarchView): readonly PendingRequest[] {
  const letters = pendingEnvelopes(view).filter((one) => !isLate(one));
  const opened = Math.max(view.lastSentAt, letters[0]?.at ?? 0);
  return letters.sort((a, b) => Number(a.at > opened) - Number(b.at > opened) || byUrgency(a, b));
}

export class MarchGeneral {
  /** The pages of the letter on the desk, as they were when it was opened. Only a long letter has more than one. */
  pages = $state.raw<readonly PendingRequest[]>([]);
  readonly open = $derived(this.pages[0] ?? null);
  /** True if the general has selected a fort with no letter, perhaps to resend. A new letter then doesn't open by itself. */
  isBrowsing = $state(false);
  isSaddled = $state(false);
  readonly #at: MarchDeskState;
  #pausedUntil = 0;

  readonly rest = $derived.by(() => Math.max(0, Math.ceil((this.#at.play.view.horseAt - this.#at.now) / 1000)));

  /** The last reply about this fort, which may have been lost. It can go again if its letter hasn't burnt. */
  readonly last = $derived.by(() => {
    const { order, view } = atFort(this.#at.play.view.pages, this.#at.fort);
    const reply = view.sent.at(-1);
    if (!this.isBrowsing || order !== null || reply === undefined || !('re' in reply)) return null;
    return view.received.has(reply.re) && !isVanguards(reply.re) ? reply : null;
  });

  /** Create it during component initialisation. */
  constructor(at: MarchDeskState) {
    this.#at = at;
    // Open the most urgent letter, unless the next is for the same fort or a stray tap could land on it.
    $effect.pre(() => {
      const { pending, down } = at.play.view;
      const { now } = at;
      const { pending: isSending } = at.submission;
      untrack(() => {
        if (isSending) return;
        const [next, other] = inTurn(at.play.view);
        const isMoot = this.open !== null && !this.pages.some((page) => pending.includes(page));
        if (isMoot) this.pages = [];
        const isStillPaused = now < this.#pausedUntil && next !== undefined;
        if ((isMoot && !down) || isStillPaused || this.last !== null) this.#pausedUntil = now + PAUSE_MS;
        if (this.open === null && now >= this.#pausedUntil && next !== undefined && next.fort !== other?.fort)
          this.take(next);
      });
    });
  }

  take(letter: PendingRequest): void {
    this.#at.fort = letter.fort;
    this.pages = pagesInEnvelope(this.#at.play.view, letter);
    this.isBrowsing = false;
  }

  /** Turning to the same fort again opens its next letter. */
  turnTo(fort: number): void {
    const letters = this.#at.play.view.pending.filter((one) => one.fort === fort).sort(byUrgency);
    const next = letters[letters.findIndex((one) => this.pages.includes(one)) + 1] ?? letters[0] ?? null;
    if (next === null) {
      this.#at.fort = fort;
      this.pages = [];
      this.isBrowsing = true;
    } else this.take(next);
  }

  /** The cards for a sender's waiting letters. A newcomer (`isNew`) sees the vanguard's letters, but can't open them. */
  waiting(from: Seat, cast: Cast, isNew: boolean): readonly PinnedCard[] {
    const { view } = this.#at.play;
    const cards = pendingEnvelopes(view)
      .filter(({ letter }) => letter.from === from)
      .sort(byUrgency)
      .map((one): PinnedCard => {
        const { letter } = one;
        const forts = pagesInEnvelope(view, one).map(({ fort }) => fort);
        const hasRival = view.pending.some(
          (other) => forts.includes(other.fort) && !isLate(other) && other.letter.n !== letter.n,
        );
        return {
          key: envelopeOf(letter),
          title: letterSubjectWords(view, one),
          detail: `${kindWords(letter.kind)} ${ballotLabel(letter.n)}`,
          label:
            'envelope' in letter
              ? m.march_long_from({ n: letter.n, who: cast.label(from) })
              : letterSummaryWords(view, letter, cast),
          icon: isLate(one) ? 'moon' : hasRival ? 'duel' : undefined,
          look: isLate(one) ? 'old' : hasRival ? 'rival' : 'letter',
          isOpen: this.pages.includes(one),
          onpress: isNew && isLate(one) ? undefined : () => this.take(one),
        };
      });
    // The pages of a long letter share one card.
    return [...cards, ...this.#overtaken(from)].filter(
      ({ key }, i, all) => all.findIndex((one) => one.key === key) === i,
    );
  }

  /** Brief placeholder cards for letters whose fort has just fallen. They say so, and absorb a tap meant for the letter. */
  #overtaken(from: Seat): readonly PinnedCard[] {
    const { play, now } = this.#at;
    return play.view.pages.flatMap(({ fort, order, view }) => {
      if (order === null || now >= order.at + PAUSE_MS) return [];
      const title = fortName(play.header.march, fort);
      return [...view.received.values()]
        .filter(({ answered, firstAt }) => !answered && firstAt <= order.at)
        .filter(({ letter }) => letter.from === from && isRequest(letter) && !isVanguards(letter.id))
        .map(({ letter }): PinnedCard => ({ key: envelopeOf(letter), title, detail: m.fort_taken(), look: 'blank' }));
    });
  }

  readonly answer = (command: PlayerCommand): void => {
    if (command.type === 'answer') this.#post({ ...command, fort: this.#at.fort }, command.reply !== null);
  };

  readonly answerPages = (answers: readonly PageAnswer[]): void => {
    this.#post(
      { type: 'long-answer', answers },
      answers.some(({ reply }) => reply !== null),
    );
  };

  /** Sending a messenger into a flood takes a second tap. */
  #post(move: Extract<MarchMove, { type: 'answer' | 'long-answer' }>, hasReply: boolean): void {
    const { submission, play, now } = this.#at;
    const drowns = hasReply && !this.isSaddled && floodedGeneral(play.view, now) === play.seat;
    if (drowns && submission.obstacle?.kind !== 'reminder') submission.remind(m.march_would_drown);
    else submission.submit({ ...move, ...(this.isSaddled && { horse: true }) });
  }

  answered(re: string): void {
    if (re === this.open?.letter.id) this.pages = [];
    this.isBrowsing = false;
    this.isSaddled = false;
    this.#pausedUntil = 0;
  }

  repeat(sent: Reply): void {
    const reply: ReplyDraft =
      sent.kind === 'promise'
        ? { kind: 'promise', accepted: sent.accepted }
        : sent.kind === 'reject'
          ? { kind: 'reject', promised: sent.promised }
          : { kind: 'accepted' };
    this.answer({ type: 'answer', re: sent.re, entry: {}, reply });
  }
}
