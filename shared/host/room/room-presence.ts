/** Tracks the room's subscribers, how much of the game each was sent, and whether the host has gone. */
import type { Member } from '../../engine/room/events.ts';
import type { LessonPartView } from '../../engine/room/hosting.ts';
import { seenSeatOrRed, seatOrRedOf } from '../../engine/room/parts/members.ts';
import type { RoomState } from '../../engine/room/state.ts';
import type { RoomView } from '../../wire/room-view.ts';
import type { VerdictFrame } from '../../wire/wire.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import { RawJson } from '../base/json-text.ts';
import { Presence, type Subscriber } from '../base/presence.ts';
import { DamagedStream } from '../base/store.ts';
import { withViewerLog } from './catch-up.ts';
import type { RoomDeps } from './deps.ts';
import type { RunningGame } from './game.ts';
import { lessonPartOf, type RoomViewer } from './room-view.ts';
import type { DurableRoom } from './uncommitted-room.ts';
import type { ViewerStream } from './viewer-stream.ts';

export interface RoomSubscriber extends Subscriber, RoomViewer {
  room(view: RoomView): void;
  /** A `LogFrame`. */
  log(frame: RawJson): void;
  verdict(frame: VerdictFrame): void;
}

type PresenceDeps = Pick<RoomDeps, 'clock' | 'store' | 'log' | 'verdicts'>;

interface PresenceCallbacks {
  readonly durable: () => DurableRoom;
  readonly viewFor: (viewer: RoomViewer) => RoomView;
  readonly entered: (subscriber: RoomSubscriber) => void;
  /** The member is opening their first tab. */
  readonly arrived: (member: Member) => void;
  readonly left: () => void;
}

interface Sent {
  /** The stream that the subscriber reads. Null until it has entered the current game in its current role. */
  stream: ViewerStream | null;
  session: string;
  /** How many events of the stream the subscriber was sent. */
  position: number;
  /** The subscriber's lesson part, as last shown. */
  part: LessonPartView | null;
}

/** How long a host may be disconnected before somebody else can take over. It allows for a reload on a slow phone. */
const HOST_GRACE_MS = 20_000;

export class RoomPresence extends Presence<RoomSubscriber, Sent> {
  readonly #code: string;
  readonly #deps: PresenceDeps;
  readonly #room: PresenceCallbacks;
  /** Set while the host is disconnected. After a restart, the wait begins again. */
  #absence: { readonly host: Member; isLong: boolean; readonly cancel: () => void } | null = null;

  constructor(code: string, deps: PresenceDeps, room: PresenceCallbacks) {
    super(deps.clock, 0);
    this.#code = code;
    this.#deps = deps;
    this.#room = room;
  }

  override enter(subscriber: RoomSubscriber): void {
    this.#room.entered(subscriber);
    if (this.tabsOf(subscriber.member) === 0) this.#room.arrived(subscriber.member);
    super.enter(subscriber);
  }

  /** Also notifies the room, because the others may have been waiting only for this member. */
  override leave(subscriber: RoomSubscriber): boolean {
    const was = super.leave(subscriber);
    if (was && !this.closed) this.#room.left();
    return was;
  }

  override changed(): void {
    this.#watchHost();
    super.changed();
  }

  override close(): void {
    super.close();
    this.#watchHost();
  }

  /** Whether this host has been disconnected for so long that another member may take over. */
  hasGone(host: Member | null): boolean {
    return this.#absence?.host === host && this.#absence.isLong;
  }

  tabsOf(member: Member): number {
    let tabs = 0;
    for (const { member: other } of this.sent.keys()) if (other === member) tabs += 1;
    return tabs;
  }

  /**
   * Answers with the viewer's log from its own event `have` on, and subscribes it to later events. Answers null if
   * there is no game, or if the member's seat or role changed meanwhile. The next room view shows that.
   */
  follow(
    subscriber: RoomSubscriber,
    session: string | null,
    have: number,
    answer: (frame: RawJson | Refused | null) => void,
  ): void {
    const sent = this.sent.get(subscriber);
    const { game } = this.#room.durable();
    const stream = this.#streamOf(subscriber.member);
    if (sent === undefined || game === null || stream === null) {
      answer(null);
      return;
    }
    const from = session === game.session && have <= stream.count ? have : 0;
    withViewerLog(game, stream, from, this.#deps, (texts) => {
      if (stream !== this.#streamOf(subscriber.member)) {
        answer(null);
        return;
      }
      Object.assign(sent, { stream, session: game.session, position: stream.count });
      answer(frameOf(game.session, from, texts));
    }).catch((error: unknown) => {
      if (error instanceof DamagedStream) {
        answer(refused('damaged'));
        return;
      }
      this.#deps.log.error({ error, room: this.#code }, 'failed to read a game log');
      answer(null);
    });
  }

  /** The events not yet sent to this subscriber. The caller must send the frame. */
  frameFor(subscriber: RoomSubscriber): RawJson | null {
    const sent = this.sent.get(subscriber);
    return sent === undefined ? null : nextFrame(sent);
  }

  sendEvents(): void {
    for (const [subscriber, sent] of this.sent) {
      const frame = nextFrame(sent);
      if (frame !== null) subscriber.log(frame);
    }
  }

  /**
   * Sends the room view only to subscribers whose own part advanced, or whom the referee has stopped in one of these new `aids`.
   * Players must not learn of each other's cues.
   */
  ownPartsChanged(aids: RoomState['aids']): void {
    const durable = this.#room.durable();
    if (this.showing || (aids.length === 0 && durable.game?.shownParts.size === 0)) return;
    for (const [subscriber, sent] of this.sent) {
      const wasStopped = aids.some(({ member, aid }) => member === subscriber.member && aid.type === 'stopped');
      if (wasStopped || lessonPartOf(durable, subscriber.member) !== sent.part) this.#showRoom(subscriber, sent);
    }
  }

  dismissMember(member: Member, elsewhere = false): void {
    this.dismiss(elsewhere ? 'elsewhere' : 'removed', (subscriber) => subscriber.member === member);
  }

  tellVerdict(game: RunningGame): void {
    const { verdicts, log } = this.#deps;
    verdicts.of(game).then(
      (frame) => {
        if (frame === null || this.#room.durable().game !== game) return;
        for (const subscriber of this.sent.keys()) subscriber.verdict(frame);
      },
      (error: unknown) => {
        log.error({ error, room: this.#code }, 'failed to judge a game');
      },
    );
  }

  protected override nothingSent(): Sent {
    return { stream: null, session: '', position: 0, part: null };
  }

  protected override show(subscriber: RoomSubscriber, sent: Sent): boolean {
    if (!this.#room.durable().state.members.has(subscriber.member)) return false;
    // The seat, role or game has changed. The subscriber gets no more events until it enters again.
    if (this.#streamOf(subscriber.member) !== sent.stream) sent.stream = null;
    this.#showRoom(subscriber, sent);
    return true;
  }

  /** A class's rooms keep the instructor as their host. */
  #watchHost(): void {
    const { host, class: ofClass } = this.#room.durable().state;
    const isAway = !this.closed && ofClass === null && host !== null && this.tabsOf(host) === 0;
    if (isAway && this.#absence?.host === host) return;
    this.#absence?.cancel();
    this.#absence = isAway ? { host, isLong: false, cancel: this.clock.after(HOST_GRACE_MS, this.#giveUpHost) } : null;
  }

  readonly #giveUpHost = (): void => {
    if (this.#absence !== null) this.#absence.isLong = true;
    this.changed();
  };

  /** The log of the current game that this member may read. Null if there is none. */
  #streamOf(member: Member): ViewerStream | null {
    const { state, game } = this.#room.durable();
    if (game === null) return null;
    const sight = seatOrRedOf(state, member);
    if (sight === null) return game.viewers.get(member === state.host ? 'instructor' : 'spectator') ?? null;
    // A member who changes seats after a game did not play the new seat. They may not read its log.
    const mayRead = state.phase !== 'over' || seenSeatOrRed(state, member) === sight;
    return game.viewers.get(mayRead ? sight : 'spectator') ?? null;
  }

  #showRoom(subscriber: RoomSubscriber, sent: Sent): void {
    const view = this.#room.viewFor(subscriber);
    sent.part = view.you.part;
    subscriber.room(view);
  }
}

function nextFrame(sent: Sent): RawJson | null {
  const { stream, session, position } = sent;
  if (stream === null || stream.count === position) return null;
  const texts = stream.after(position);
  sent.position = stream.count;
  return texts && frameOf(session, position, texts);
}

/** A `LogFrame` of events that are JSON already; nothing in a session's id needs escaping. */
function frameOf(session: string, from: number, texts: readonly string[]): RawJson {
  return new RawJson(`{"session":"${session}","from":${from},"events":[${texts.join(',')}]}`);
}
