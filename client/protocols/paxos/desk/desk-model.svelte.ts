/** The state that all parts of a Paxos desk share: what is asked of the player, which letter is open, and their moves. */
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { isBattle, isContested } from '#shared/engine/game/mode.ts';
import { isRequest, type Letter, type Request } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { DeskProps } from '#client/game/seat/desk-props.ts';
import { MoveDrafts } from '#client/game/seat/drafts.svelte.ts';
import { Inbox } from '#client/game/seat/inbox.svelte.ts';
import type { Offer } from '#client/game/seat/offer.ts';
import { MoveSubmitter } from '#client/game/seat/submission.svelte.ts';
import { m } from '#messages';
import { useCast } from '#client/ui/parts/cast.ts';
import { noteRuleWarning } from '../experience.ts';
import { lessonContextOf, NO_LESSON, type LessonContext } from '../lessons/lesson-context.svelte.ts';
import type { PaxosSubmitter, PlayerGame } from '../player-game.ts';
import { LocalDeskActions } from './asides.svelte.ts';
import { dawnOffers, orderOffers } from './offers.ts';
import { deskNextStep, deskPromptOf, isMarkedOn, type DeskPrompt } from './prompt.ts';
import { GeneralsQuestions } from './questions.svelte.ts';
import { DeskTimeouts } from './timeouts.svelte.ts';

export type PaxosDeskProps = DeskProps<PlayerView, PlayerCommand>;

interface MoveListener {
  /** The referee has objected to a move. */
  readonly onobjected: (command: PlayerCommand) => void;
  /** A move is in the log, and the desk has been cleared for the next. */
  readonly onsent: (command: PlayerCommand) => void;
}

export class DeskModel {
  readonly play: PlayerGame;
  readonly isGeneral: boolean;
  /** False in a game whose only letters are announcements. */
  readonly isPaxos: boolean;
  readonly isContested: boolean;
  /** One stamp both writes and replies. The story's scenes have a battle's stamps too. */
  readonly isOneTap: boolean;
  readonly isReplay: boolean;
  /** The game is being played now, and is neither replayed nor retried. */
  readonly isLive: boolean;

  readonly here: LessonContext;
  readonly drafts: MoveDrafts;
  readonly inbox: Inbox<Letter>;
  readonly submission: PaxosSubmitter;
  readonly timeouts: DeskTimeouts;
  readonly asides: LocalDeskActions = new LocalDeskActions(() => this.prompt);
  readonly questions: GeneralsQuestions = new GeneralsQuestions(this);

  readonly #props: () => PaxosDeskProps;
  readonly #cast = useCast();
  /** The army's order as of the player's last move. If the army's other seat changes it, no letter opens. */
  #lastOrder = $state<PlayerView['order']>();

  /** Create it during component initialisation. A different game needs a new model. */
  constructor(props: () => PaxosDeskProps, listener: MoveListener) {
    const { play, room = null, past = null, retry } = props();
    const { header, seat } = play;
    this.#props = props;
    this.#lastOrder = play.view.order;
    this.play = play;
    this.isGeneral = isAcceptor(seat);
    this.isPaxos = header.letters !== 'announcements';
    this.isContested = isContested(header);
    this.isOneTap = isBattle(header);
    this.isReplay = past !== null;
    this.isLive = past === null && !retry;

    this.here = room === null ? NO_LESSON : lessonContextOf(room);
    this.drafts = new MoveDrafts(play, this.isLive);
    this.inbox = new Inbox<Letter>({
      drafts: this.drafts,
      view: () => play.view,
      past: () => (this.retry?.next ? null : (this.retry ?? this.props.past)),
      isDue: isRequest,
      isTaken: () => this.prompt.isUrgent || this.retry !== undefined,
      displaces: () => this.prompt.offersOrders || this.prompt.offersDawn || play.view.order !== this.#lastOrder,
    });
    this.submission = new MoveSubmitter({
      props,
      hintsOn: (view, command) => this.retry?.hintsOn(command) ?? hintsOn(view, command),
      isGuided: () => this.retry !== undefined,
      onobjected: (command, rule) => {
        listener.onobjected(command);
        if (this.isContested && this.isLive) noteRuleWarning(header.id, rule);
      },
      onsent: (command) => {
        this.#clearAfter(command);
        listener.onsent(command);
      },
    });
    this.timeouts = new DeskTimeouts(this, () => this.props.now());
  }

  get props(): PaxosDeskProps {
    return this.#props();
  }

  readonly retry = $derived.by(() => this.props.retry);

  readonly #occasion = $derived.by(() => {
    const { past, lesson, room } = this.props;
    return past?.occasion ?? { isLesson: Boolean(lesson), isInClass: (room?.view?.class ?? null) !== null };
  });

  readonly prompt = $derived.by((): DeskPrompt => {
    const { play, here, retry, timeouts, props } = this;
    return deskPromptOf({
      view: play.view,
      here,
      cast: this.#cast,
      isTimedOut: timeouts.isTimedOut,
      hasJustAsked: timeouts.hasJustAsked,
      defersOrder: timeouts.defersOrder,
      retry,
      isLesson: Boolean(props.lesson),
      isMarked: Boolean(retry) || isMarkedOn(this.#occasion, play.header),
      mayCallDawn: Boolean(props.ondawn),
    });
  });

  /** The open letter. Only a general ever has one. */
  readonly letter = $derived.by(() => this.inbox.open as Request | null);
  readonly step = $derived(this.letter === null ? this.prompt.idle : deskNextStep(this.prompt, this.letter));

  /** A key that changes whenever the meaning of the controls does. */
  readonly situation = $derived.by(() => {
    const { play, submission, asides, letter, prompt, retry } = this;
    const ownTaps = [play.view.sent.length, play.view.claims.length, submission.made, asides.taps];
    return [...ownTaps, letter?.id, prompt.asked?.type, retry?.words].join(' ');
  });

  /** In a retry, putting the letter aside is an answer, which is judged like any other. */
  putAside(id: string): void {
    if (this.retry) this.retry.wait?.();
    else this.inbox.putAside(id);
  }

  /** The stamp that makes a script's move, which replaces all others. Null if no such move is due. */
  scriptedOffers(shown: PlayerCommand | null): readonly Offer[] | null {
    const { scripted } = this.step;
    if (scripted === undefined) return null;
    const onpress = (): void => this.submission.submit(scripted);
    return [{ key: 'script', title: m.desk_scripted(), hinted: shown !== null, onpress }];
  }

  /** The stamps that end a seat's part in the game: its army's order if that is due, and otherwise dawn. */
  closingOffers(shown: PlayerCommand | null): readonly Offer[] {
    return this.prompt.offersOrders ? orderOffers(this.prompt, shown, this.submission) : this.dawnOffers();
  }

  dawnOffers(oncalled?: () => void): readonly Offer[] {
    return dawnOffers(this.prompt, (done) => {
      this.props.ondawn?.(done);
      oncalled?.();
    });
  }

  #clearAfter(command: PlayerCommand): void {
    this.drafts.clear();
    this.asides.clear();
    this.#lastOrder = command.type === 'order' ? command.value : this.play.view.order;
    if (command.type === 'answer') this.inbox.putAside(command.re);
  }
}
