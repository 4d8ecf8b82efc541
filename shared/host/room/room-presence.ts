/** Who has this room open, and how much of the game each of them was sent. */
import type { Member } from '../../room/events.ts';
import type { PartView, RoomView } from '../../wire/room-view.ts';
import type { VerdictFrame } from '../../wire/wire.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import { DamagedStream } from '../base/damaged-stream.ts';
import { Json } from '../base/json-text.ts';
import { Presence, type Subscriber } from '../base/presence.ts';
import { withLog } from './catch-up.ts';
import type { Game } from './game.ts';
import type { Room } from './room.ts';
import { partOf, type RoomViewer } from './room-view.ts';
import type { ViewerStream } from './viewer-stream.ts';

export interface RoomSubscriber extends Subscriber, RoomViewer {
  room(view: RoomView): void;
  /** A `LogFrame`. */
  log(frame: Json): void;
  verdict(frame: VerdictFrame): void;
}

interface Sent {
  /** What it reads; null until it has entered the game that is on, as what it is now. */
  stream: ViewerStream | null;
  session: string;
  /** How many events of the stream it was sent. */
  position: number;
  /** Its part in the lesson, as it was shown last. */
  part: PartView | null;
}

export class RoomPresence extends Presence<RoomSubscriber, Sent> {
  readonly #room: Room;

  constructor(room: Room) {
    super(room.deps.clock, 0);
    this.#room = room;
  }

  override enter(subscriber: RoomSubscriber): void {
    this.#room.wake();
    super.enter(subscriber);
  }

  tabsOf(member: Member): number {
    let tabs = 0;
    for (const { member: other } of this.sent.keys()) if (other === member) tabs += 1;
    return tabs;
  }

  /**
   * Answers with the viewer's log from its own event `have` on. From then on it is sent what follows. Null where there is
   * no game, or where the place is another one meanwhile: the room that is shown next tells.
   */
  follow(
    subscriber: RoomSubscriber,
    session: string | null,
    have: number,
    answer: (frame: Json | Refused | null) => void,
  ): void {
    const sent = this.sent.get(subscriber);
    const { game, deps, code } = this.#room;
    const stream = this.#room.streamOf(subscriber.member);
    if (sent === undefined || game === null || stream === null) {
      answer(null);
      return;
    }
    const from = session === game.session && have <= stream.count ? have : 0;
    withLog(game, stream, from, deps, (texts) => {
      if (stream !== this.#room.streamOf(subscriber.member)) {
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
      deps.log.error({ error, room: code }, 'a log could not be read');
      answer(null);
    });
  }

  /** What this one has not been sent yet; whoever takes it sends it. */
  frameFor(subscriber: RoomSubscriber): Json | null {
    const sent = this.sent.get(subscriber);
    return sent === undefined ? null : nextFrame(sent);
  }

  /** Sends everyone what their log has gained. */
  news(): void {
    for (const [subscriber, sent] of this.sent) {
      const frame = nextFrame(sent);
      if (frame !== null) subscriber.log(frame);
    }
  }

  /** Whoever's own part has gone on is shown the room. Nobody else: that a cue of another has come is not theirs to know. */
  partsChanged(): void {
    if (this.showing || this.#room.game?.shownParts.size === 0) return;
    for (const [subscriber, sent] of this.sent) {
      if (partOf(this.#room, subscriber.member) !== sent.part) this.#showRoom(subscriber, sent);
    }
  }

  /** Whoever has this member's place open has it no longer. */
  dismissMember(member: Member, elsewhere = false): void {
    this.dismiss(elsewhere ? 'elsewhere' : 'removed', (subscriber) => subscriber.member === member);
  }

  tellVerdict(game: Game): void {
    const { verdicts, log } = this.#room.deps;
    verdicts.of(game).then(
      (frame) => {
        if (frame === null || this.#room.game !== game) return;
        for (const subscriber of this.sent.keys()) subscriber.verdict(frame);
      },
      (error: unknown) => {
        log.error({ error, room: this.#room.code }, 'a game could not be judged');
      },
    );
  }

  protected override nothingSent(): Sent {
    return { stream: null, session: '', position: 0, part: null };
  }

  protected override show(subscriber: RoomSubscriber, sent: Sent): boolean {
    if (!this.#room.state.members.has(subscriber.member)) return false;
    // Another place, or another game: what it read is no longer its own log, until it enters again.
    if (this.#room.streamOf(subscriber.member) !== sent.stream) sent.stream = null;
    this.#showRoom(subscriber, sent);
    return true;
  }

  #showRoom(subscriber: RoomSubscriber, sent: Sent): void {
    const view = this.#room.viewFor(subscriber);
    sent.part = view.you.part;
    subscriber.room(view);
  }
}

function nextFrame(sent: Sent): Json | null {
  const { stream, session, position } = sent;
  if (stream === null || stream.count === position) return null;
  const texts = stream.after(position);
  sent.position = stream.count;
  return texts && frameOf(session, position, texts);
}

/** A `LogFrame` of events that are JSON already; nothing in a session's id needs escaping. */
function frameOf(session: string, from: number, texts: readonly string[]): Json {
  return new Json(`{"session":"${session}","from":${from},"events":[${texts.join(',')}]}`);
}
