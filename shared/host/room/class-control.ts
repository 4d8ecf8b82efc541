/** The operations that a class performs on one of its rooms. They are idempotent. */
import type { GameState } from '../../engine/game/state.ts';
import { isNight } from '../../engine/game/mode.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import { reconcileMembers, type DesiredMember } from '../../engine/room/reconcile-members.ts';
import { campaignSettings } from '../../engine/room/campaign.ts';
import type { NextBattleEvent, NextNightEvent } from '../../class/meetings/steps/types.ts';
import type { RoomCommand } from '../../engine/room/commands.ts';
import type { Member } from '../../engine/room/events.ts';
import type { RoomSettings } from '../../engine/room/settings.ts';
import { isCoveredByBot, memberWith, type SeatOrRed } from '../../engine/room/parts/members.ts';
import type { Refused } from '../../wire/refusal.ts';
import type { HostDeps } from '../base/deps.ts';
import type { OnCommit } from '../base/stream-writer.ts';
import type { UncommittedRoom } from './uncommitted-room.ts';
import type { Outline } from '../../engine/game/outline.ts';

interface ControlCallbacks {
  readonly isStalled: () => boolean;
  readonly dismiss: (member: Member) => void;
  readonly rename: (member: Member, name: string | null) => void;
  readonly arrange: (member: Member, id: string, command: RoomCommand, answer: OnCommit) => void;
}

export class ClassControl {
  readonly #deps: Pick<HostDeps, 'protocols' | 'ids'>;
  readonly #pending: UncommittedRoom;
  readonly #room: ControlCallbacks;

  constructor(deps: Pick<HostDeps, 'protocols' | 'ids'>, pending: UncommittedRoom, room: ControlCallbacks) {
    this.#deps = deps;
    this.#pending = pending;
    this.#room = room;
  }

  /** Makes these the room's only members besides the host, each in the given role and seat. */
  reconcileMembers(wanted: readonly (DesiredMember & { readonly name: string | null })[]): void {
    const before = this.#pending.state;
    const events = reconcileMembers(this.#deps.protocols, before, wanted);
    this.#pending.add(events, null);
    for (const event of events) {
      if (event.type !== 'joined') continue;
      const name = wanted.find(({ token }) => token === event.token)?.name ?? null;
      if (name !== null) this.#room.rename(event.member, name);
    }
    this.#pending.seatInGame(before);
    if (events.length > 0) this.#pending.changed();
  }

  /** Renames the current or pending member with this token. Null deletes the name. */
  rename(tokenHash: string, name: string | null): void {
    const member = memberWith(this.#pending.state, tokenHash);
    if (member !== null) this.#room.rename(member, name);
  }

  rekeyHost(tokenHash: string): void {
    const { host } = this.#pending.state;
    if (host !== null) this.rekey(host, tokenHash);
  }

  /** Replaces this member's token, if the member is still in the room. */
  rekey(member: Member, tokenHash: string): void {
    const before = this.#pending.state.members.get(member);
    if (before === undefined || before === tokenHash) return;
    this.#pending.runInternal({ type: 'rekey', member, token: tokenHash });
    this.#room.dismiss(member);
  }

  /** Fills the empty seats with bots and starts a game. `name` is the idempotency key. */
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

  async beginNight(outline: Outline, set: NextNightEvent): Promise<void> {
    this.settle(campaignSettings(outline, this.#pending.state.settings.armies, set.number, set));
    await this.begin(this.#deps.ids.session());
  }

  /** Starts a battle of the room's series, with bots on the empty seats. `rules`: those that each token's holder has learnt. */
  async beginBattle(
    settings: RoomSettings,
    { number, earlier }: NextBattleEvent,
    keepsBots: boolean,
    rules: ReadonlyMap<string, readonly RuleId[]> | null,
  ): Promise<void> {
    if (this.#pending.playing) return;
    if (earlier === 0) this.returnSeats();
    this.settle(settings);
    const newSet = earlier === 0 && this.#pending.state.sets !== undefined;
    const members = [...this.#pending.state.members];
    const learnt = rules && Object.fromEntries(members.map(([member, token]) => [member, rules.get(token) ?? []]));
    const flags = { ...(newSet && { newSet }), ...(keepsBots && { keepsBots }), ...(learnt && { learnt }) };
    this.#pending.add([{ type: 'in-series', number, ...flags }], null);
    await this.begin(this.#deps.ids.session());
  }

  /** Gives players back the seats that bots kept from battle to battle, because the next step is marked separately. */
  returnSeats(): void {
    const { keepsBots, chairs } = this.#pending.state;
    for (const [seat, { member, bot }] of keepsBots ? chairs : [])
      if (member !== null && bot) this.#pending.add([{ type: 'manned', seat, bot: false }], null);
  }

  /** Whether a bot plays for the holder of this token. */
  covers(tokenHash: string): boolean {
    const { state } = this.#pending;
    return isCoveredByBot(state, memberWith(state, tokenHash));
  }

  get isInSeries(): boolean {
    return this.#pending.state.series !== undefined;
  }

  /** Sets the room up for this night without starting it. Returns false if its players already see that it is next. */
  announceNight(outline: Outline, set: NextNightEvent): boolean {
    const { settings, intermission } = this.#pending.state;
    const shown = (settings.mission ?? 0) + (intermission ? 1 : 0);
    if (settings.protocol === outline.id && shown === set.number) return false;
    this.settle(campaignSettings(outline, settings.armies, set.number, set));
    return true;
  }

  /** Whether the room is set up for nights. */
  get playsNights(): boolean {
    return isNight(this.#pending.state.settings);
  }

  /** The running or last game, even if its start is not durable yet. */
  get session(): string | null {
    return this.#pending.state.session;
  }

  /** Ends the game after at most `most` milliseconds for the last orders. A paused game ends at once. */
  callDawn(most: number): void {
    const { game, playing, state } = this.#pending;
    if (game === null || !playing || game.ended) return;
    this.#pending.arrive();
    const within = Math.min(state.settings.dawn, most * game.speed);
    const command = game.still ? ({ type: 'end' } as const) : ({ type: 'dawn', within } as const);
    // Dawn may have been called already.
    game.act(command, { role: 'host' }, null);
    this.#pending.changed();
  }

  end(): void {
    const { game, playing } = this.#pending;
    if (game === null || !playing) return;
    this.#pending.arrive();
    game.act({ type: 'end' }, { role: 'host' }, null);
    this.#pending.close();
  }

  settle(settings: RoomSettings): void {
    this.#pending.runInternal({ type: 'settle', settings });
  }

  /** The running game, after delivering any letters that are due. Null if no game is running. */
  runningGame(): { readonly session: string; readonly state: GameState } | null {
    if (!this.#room.isStalled()) this.#pending.arrive();
    const { game, playing } = this.#pending;
    return game === null || game.ended || !playing ? null : game;
  }

  /** Pauses the game until the class resumes it. */
  freeze(): void {
    const { game } = this.#pending;
    if (game === null) return;
    this.#pending.arrive();
    const begins = this.#pending.runInternal({ type: 'freeze', still: game.still });
    if (begins) game.act({ type: 'pause' }, { role: 'host' }, null);
  }

  /** Resumes the game, unless it was already paused before the freeze. */
  thaw(): void {
    const { state, game } = this.#pending;
    this.#pending.runInternal({ type: 'thaw' });
    if (state.frozen?.still === false) game?.act({ type: 'resume' }, { role: 'host' }, null);
  }

  /** Closes the records of the room's nights and battles to the students, or opens them again. */
  withhold(on: boolean): void {
    this.#pending.runInternal({ type: 'withhold', on });
  }

  /** Whether the holder of this token may take this seat. Nobody may see two seats of one game. */
  mayTake(tokenHash: string, sight: SeatOrRed): boolean {
    const { playing, state } = this.#pending;
    const seen = playing ? state.held.get(tokenHash) : undefined;
    return seen === undefined || seen === sight;
  }

  /** Clears this game from the room because its record is deleted. */
  clear(session: string): void {
    const { state } = this.#pending;
    if (state.session === session && state.phase === 'over') this.#pending.clear();
  }
}
