/** What a player's table asks of them now: the card, the prompt above it, and the help on offer. */
import { untrack } from 'svelte';
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import { isAcceptor } from '../../../shared/game/seats.ts';
import { m } from '../../i18n/generated/messages.js';
import type { LessonContext } from '../lessons/lesson-context.svelte.ts';
import { nextStepFor } from '../lessons/next-step.ts';
import type { Practice } from '../lessons/practice.svelte.ts';
import { closingMoves } from '../lessons/routine.ts';
import { cardOn, isBusy } from './card.ts';
import { likelyKinds } from './compose-sheet.ts';
import type { Correspondence } from './correspondence.svelte.ts';
import { hasReply } from './rounds.ts';
import { voiceWords } from './voice-words.ts';
import type { PlayerGame } from '../player-game.ts';

/** Create it during component initialisation. */
export class Turn {
  readonly #play: PlayerGame;
  readonly #mail: Correspondence;
  readonly #practice: Practice;
  /** Null in a replay, which asks for nothing. */
  readonly #here: LessonContext | null;
  /** Ids of the letters that had arrived when the player began to write; null while the player is not writing. */
  #known = $state.raw<readonly string[] | null>(null);

  /** The officer has asked to write a letter. */
  writes = $state(false);
  /** The closing moves that are being sent. Their card stays until all are in the log. */
  sending = $state.raw<readonly PlayerCommand[] | null>(null);

  /** The unopened letters that the player must open before writing. */
  readonly pressing = $derived.by(() => this.#mail.sealed.filter(({ id }) => this.#known?.includes(id) !== false));
  readonly step = $derived.by(() => (this.#here === null ? null : nextStepFor(this.#here, this.#play.view)));
  /** The move that the game offers to write for the player. */
  readonly offered = $derived(this.step?.button?.does === 'write' ? this.step.button.act : null);
  /** Help for a decision that the player makes alone. */
  readonly help = $derived(this.step?.help ?? null);
  readonly #directed = $derived.by(() => this.#here?.isDirected(this.#play.view) === true);
  /** The move that the lesson asks of this seat. */
  readonly #asked = $derived.by(() => this.#here?.asked(this.#play.view) ?? null);
  /** The move that the table's form is for. */
  readonly wanted = $derived(this.#asked ?? this.offered ?? this.help?.act ?? null);
  /** The player works the move out alone, so its form is left blank. */
  readonly decides = $derived(this.help !== null || (this.#directed && this.offered === null));
  /** The lesson dictates the move. */
  readonly told = $derived(this.#asked !== null && !this.decides);

  /** The closing moves that one press makes. */
  readonly closing = $derived.by(() => {
    if (this.sending !== null) return this.sending;
    return this.#here === null || this.#mail.sealed.length > 0 ? [] : closingMoves(this.#here, this.#play.view);
  });

  readonly card = $derived.by(() =>
    cardOn({
      view: this.#play.view,
      // The correct next step may depend on an unopened letter.
      asked: this.step?.button?.does === 'open' ? null : this.wanted,
      closes: this.closing.length > 0,
      directed: this.#directed,
      waits: this.step?.kind === 'wait',
      open: this.#mail.open,
      sealed: this.pressing.length,
      rounds: this.#mail.rounds,
      writes: this.writes,
      drafted: this.#mail.drafts.has('compose'),
    }),
  );

  /** The rounds to show, newest first. Once a scene asks for a move, those that got no reply step aside. */
  readonly rounds = $derived.by(() => {
    const { rounds } = this.#mail;
    const { wanted } = this;
    if (!this.#directed || wanted === null) return rounds;
    const n = wanted.type === 'accept' ? wanted.n : null;
    return rounds.slice(
      Math.max(
        0,
        rounds.findIndex((round) => hasReply(round) && (n === null || round.letter.n === n)),
      ),
    );
  });

  readonly words = $derived.by(() => {
    const { view } = this.#play;
    const { card, step, offered } = this;
    // Outside a lesson's plot, a player who no longer needs help is not told the move.
    const isFree = card !== 'paperwork' && !this.#directed && this.#here?.bound === false;
    if (isFree && offered !== null && !this.#practice.helps(offered, view)) return m.lesson_your_move();
    const [sealed = null] = this.#mail.sealed;
    const [round = null] = this.#mail.rounds;
    return voiceWords({ card, step, part: this.#asked, view, sealed, round, strays: this.#strays });
  });

  /** Whether to offer an officer a letter of their own. In a scene, the cue says when it is time to write. */
  readonly mayWrite = $derived.by(() => {
    const { seat, view } = this.#play;
    if (isAcceptor(seat) || this.writes || view.down) return false;
    if (this.card === 'paperwork') return true;
    return !this.#directed && (this.card === 'wait' ? view.sent.length > 0 : ['order', 'sealed'].includes(this.card));
  });

  constructor(play: PlayerGame, mail: Correspondence, practice: Practice, here: LessonContext | null) {
    this.#play = play;
    this.#mail = mail;
    this.#practice = practice;
    this.#here = here;
    $effect(() => {
      const busy = isBusy(this.card, mail.rounds);
      untrack(() => {
        this.#known = busy ? (this.#known ?? [...play.view.received.keys()]) : null;
      });
    });
  }

  /** The officer's form is for another kind of move than the one that the prompt would be about. */
  get #strays(): boolean {
    if (this.#play.header.letters === 'announcements') return false;
    const { kind } = this.#mail.drafts.read('compose', { kind: '' });
    if (kind === '') return this.#directed && this.#asked === null;
    return kind !== (this.wanted?.type ?? likelyKinds(this.#mail.rounds[0] ?? null)[0]);
  }
}
