/** What a class does to one of its rooms. Done once more, it changes nothing. */
import type { Moment, GroundTruth } from '../../class/events.ts';
import { reconcileMembers, type DesiredMember } from '../../room/reconcile-members.ts';
import type { Member } from '../../room/events.ts';
import type { RoomSettings } from '../../room/settings.ts';
import { memberWith, type Sight } from '../../room/state.ts';
import type { Refused } from '../../wire/refusal.ts';
import type { UncommittedRoom } from './uncommitted-room.ts';
import type { Room } from './room.ts';

export class ClassControl {
  readonly #room: Room;
  readonly #pending: UncommittedRoom;

  constructor(room: Room, pending: UncommittedRoom) {
    this.#room = room;
    this.#pending = pending;
  }

  /** Exactly these are here, beside the host, each in their place. */
  reconcileMembers(wanted: readonly (DesiredMember & { readonly name: string | null })[]): void {
    const before = this.#pending.state;
    const events = reconcileMembers(before, wanted);
    this.#pending.add(events, null);
    for (const event of events) {
      if (event.type !== 'joined') continue;
      const name = wanted.find(({ token }) => token === event.token)?.name ?? null;
      if (name !== null) this.#room.rename(event.member, name);
    }
    this.#pending.seatInGame(before);
    if (events.length > 0) this.#room.changed();
  }

  /** Whoever has this token here, or is about to, is called so from now on; null forgets the name. */
  rename(tokenHash: string, name: string | null): void {
    const member = memberWith(this.#pending.state, tokenHash);
    if (member !== null) this.#room.rename(member, name);
  }

  /** Another secret opens the host's place from now on. */
  rekeyHost(tokenHash: string): void {
    const { host } = this.#pending.state;
    if (host !== null) this.rekey(host, tokenHash);
  }

  /** Another secret opens this member's place, if they are still here. */
  rekey(member: Member, tokenHash: string): void {
    const before = this.#pending.state.members.get(member);
    if (before === undefined || before === tokenHash) return;
    this.#pending.runInternal({ type: 'rekey', member, token: tokenHash });
    this.#room.presence.dismissMember(member);
  }

  /** Bots take what is empty, and a game begins: once under this name, however often it is asked for. */
  async begin(name: string): Promise<Refused | null> {
    const { host } = this.#pending.state;
    if (host === null || this.#pending.playing) return null;
    const asked = (['fill', 'start'] as const).map(
      (type) =>
        new Promise<Refused | null>((resolve) => {
          this.#room.arrange(host, `${name}-${type}`, { type }, resolve);
        }),
    );
    return (await Promise.all(asked)).find((refusal) => refusal !== null) ?? null;
  }

  /** Time for the last orders, `most` milliseconds of it, and the game ends; at once where time stands still. */
  callDawn(most: number): void {
    const { game, playing, state } = this.#pending;
    if (game === null || !playing || game.ended) return;
    this.#pending.arrive();
    const within = Math.min(state.settings.dawn, most * game.speed);
    const command = game.still ? ({ type: 'end' } as const) : ({ type: 'dawn', within } as const);
    // It may have been called already.
    game.act(command, { role: 'host' }, null);
    this.#room.changed();
  }

  /** The game is over, whatever was still to come. */
  end(): void {
    const { game, playing } = this.#pending;
    if (game === null || !playing) return;
    this.#pending.arrive();
    game.act({ type: 'end' }, { role: 'host' }, null);
    this.#pending.runInternal({ type: 'close' });
  }

  settle(settings: RoomSettings): void {
    this.#pending.runInternal({ type: 'settle', settings });
  }

  /** What is true at this moment in the game that is on, and which moment that is; null where none is. */
  truthNow(): { readonly truth: GroundTruth; readonly moment: Moment } | null {
    if (!this.#room.stalled) this.#pending.arrive();
    const { game, playing } = this.#pending;
    if (game === null || game.ended || !playing) return null;
    return { truth: game.truth, moment: { session: game.session, seq: game.seq } };
  }

  /** Time stands still for a question. */
  freeze(): void {
    const { game } = this.#pending;
    if (game === null) return;
    this.#pending.arrive();
    const begins = this.#pending.runInternal({ type: 'freeze', still: game.still });
    if (begins) game.act({ type: 'pause' }, { role: 'host' }, null);
  }

  /** Time goes on, unless it stood still before. */
  thaw(): void {
    const { state, game } = this.#pending;
    this.#pending.runInternal({ type: 'thaw' });
    if (state.frozen?.still === false) game?.act({ type: 'resume' }, { role: 'host' }, null);
  }

  /** Whether whoever has this token may have this place: nobody sees two seats of one game. */
  mayTake(tokenHash: string, sight: Sight): boolean {
    const { playing, state } = this.#pending;
    const seen = playing ? state.held.get(tokenHash) : undefined;
    return seen === undefined || seen === sight;
  }

  /** The record of this game is deleted. */
  clear(session: string): void {
    const { state } = this.#pending;
    if (state.session === session && state.phase === 'over') this.#pending.clear();
  }
}
