import { decideRoomInternal } from '../../engine/room/decide.ts';
import type { Member } from '../../engine/room/events.ts';
import { sameName } from '../../engine/room/names.ts';
import { leaversInResult } from '../../engine/room/parts/match.ts';
import { isOpenToJoin, memberWith } from '../../engine/room/parts/members.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { JoinRequestView } from '../../wire/room-view.ts';
import type { Answer } from '../../wire/wire.ts';
import { AdmissionRequests } from '../base/admission-requests.ts';
import type { HostDowntime } from '../base/clock.ts';
import type { HostDeps } from '../base/deps.ts';
import { roomStream } from '../base/stream-names.ts';
import type { OnCommit, StreamWriter } from '../base/stream-writer.ts';
import type { RoomPresence } from './room-presence.ts';
import type { UncommittedRoom } from './uncommitted-room.ts';

type MembersDeps = Pick<HostDeps, 'store' | 'clock' | 'ids' | 'limits' | 'log'>;

interface RoomParts {
  readonly code: string;
  readonly pending: UncommittedRoom;
  readonly writer: Pick<StreamWriter, 'run'>;
  readonly presence: Pick<RoomPresence, 'tabsOf' | 'changed'>;
}

/** An admission request is for an existing member's id, or for this prefix and a newcomer's name. */
const NEW = 'new ';
/** Anybody can invent names, so only the latest newcomers are kept. A dropped one is added again on retry. */
const MAX_NEWCOMERS = 50;
/** All newcomers share one log budget. */
const NEWCOMERS = { who: 'newcomers' };

export class RoomMembers {
  readonly #deps: MembersDeps;
  readonly #room: RoomParts;
  readonly #names: Map<Member, string>;
  readonly #requests: AdmissionRequests<string>;

  constructor(deps: MembersDeps, room: RoomParts, names: ReadonlyMap<Member, string>) {
    this.#deps = deps;
    this.#room = room;
    this.#names = new Map(names);
    this.#requests = new AdmissionRequests(deps.clock, () => room.presence.changed());
  }

  get names(): ReadonlyMap<Member, string> {
    return this.#names;
  }

  /** The names of current and pending members. A name is free again once its owner has left. */
  get namesInUse(): readonly string[] {
    const { members } = this.#room.pending.state;
    return [...this.#names].filter(([member]) => members.has(member)).map(([, name]) => name);
  }

  isTaken(name: string): boolean {
    return this.namesInUse.some((other) => sameName(other, name));
  }

  get isOpen(): boolean {
    return isOpenToJoin(this.#room.pending.state);
  }

  /** The member with this token, even if their joining is not durable yet. */
  find(tokenHash: string): Member | null {
    return memberWith(this.#room.pending.state, tokenHash);
  }

  /** Null deletes the name. */
  rename(member: Member, name: string | null): void {
    const { store, log } = this.#deps;
    const { code, presence } = this.#room;
    const stream = roomStream(code);
    if (name === null) this.#names.delete(member);
    else this.#names.set(member, name);
    const stored = name === null ? store.forgetName(stream, member) : store.setName(stream, member, name);
    stored.catch((error: unknown) => {
      log.error({ error, room: code }, 'failed to store a name');
    });
    presence.changed();
  }

  /** Answers once the member and the name are stored. A retry with the same token returns the same membership. */
  async join(name: string, token: string): Promise<Answer<'join'>> {
    const { store, ids } = this.#deps;
    const { code } = this.#room;
    const hash = ids.tokenHash(token);
    if (this.find(hash) === null && this.isTaken(name)) return refused('name-taken', { name });
    const member = await new Promise<Member | Refused>((resolve) => {
      this.add(name, hash, resolve);
    });
    if (typeof member !== 'string') return member;
    await store.setName(roomStream(code), member, this.#names.get(member) ?? name);
    return { ok: true, code, token };
  }

  /** Adds a member, unless one has this token. The caller checks that the name is unused, and stores it. */
  add(name: string, tokenHash: string, answer: (member: Member | Refused) => void): void {
    const { pending, writer } = this.#room;
    const { state } = pending;
    const known = memberWith(state, tokenHash);
    const member = known ?? `m${state.joined + 1}`;
    const decide = (): boolean | Refused => {
      if (known === null) {
        const decision = decideRoomInternal(state, { type: 'join', token: tokenHash }, this.#deps.limits.members);
        if (!decision.ok) return refused(decision.code);
        pending.add(decision.events, null);
      }
      if (!this.#names.has(member)) this.#names.set(member, name);
      return known === null;
    };
    writer.run(null, known === null ? NEWCOMERS : null, decide, (refusal) => {
      if (refusal !== null && known === null) this.#names.delete(member);
      answer(refusal ?? member);
    });
  }

  /** Asks for admission to a room outside a class. Returns `open` if no approval is needed. */
  requestAdmission(name: string, tokenHash: string, again: boolean): 'waits' | 'over' | 'open' {
    const { state } = this.#room.pending.durable;
    const member = [...this.#names].find(([one, other]) => state.members.has(one) && sameName(other, name))?.[0];
    if (member === undefined && isOpenToJoin(state)) return 'open';
    const status = this.#requests.ask(member ?? NEW + name, tokenHash, again);
    const newcomers = this.#requests.askers.filter((whose) => whose.startsWith(NEW));
    for (const whose of newcomers.slice(0, -MAX_NEWCOMERS)) this.#requests.drop(whose);
    return status;
  }

  /** The host answers requests. While the host is away, any member may answer a request for the host's membership. */
  requestsFor(viewer: Member): readonly (JoinRequestView & { readonly name: string })[] {
    const { host } = this.#room.pending.durable.state;
    const isAway = host !== null && this.#room.presence.tabsOf(host) === 0;
    return this.#requests.waiting
      .filter(({ whose }) => viewer === host || (whose === host && isAway))
      .map(({ claim, whose }) =>
        whose.startsWith(NEW)
          ? { claim, member: null, name: whose.slice(NEW.length) }
          : { claim, member: whose, name: this.#names.get(whose) ?? '' },
      );
  }

  answerRequest(by: Member, claim: number, admit: boolean, answer: OnCommit): void {
    const { pending, writer } = this.#room;
    const shown = this.requestsFor(by).find((one) => one.claim === claim);
    const request = this.#requests.find(claim);
    if (shown === undefined || request === null) return answer(refused('claim-over'));
    const { member, name } = shown;
    const { whose, token } = request;
    if (!admit) {
      this.#requests.turnDown(whose);
      answer(null);
    } else if (member === null) {
      this.add(name, token, (added) => {
        if (typeof added === 'string') this.rename(added, name);
        answer(typeof added === 'string' ? null : added);
      });
    } else writer.run(null, { who: by }, () => pending.runInternal({ type: 'rekey', member, token }), answer);
  }

  /** After a change of members or phase: forgets the names of those who left, and the requests that no longer apply. */
  prune(): void {
    const { pending } = this.#room;
    const { members } = pending.durable.state;
    const kept = new Set([
      ...members.keys(),
      ...pending.state.members.keys(),
      ...leaversInResult(pending.durable.state),
    ]);
    for (const member of this.#names.keys()) if (!kept.has(member)) this.rename(member, null);
    for (const token of members.values()) this.#requests.withdraw(token);
    for (const { whose } of this.#requests.waiting) {
      if (!whose.startsWith(NEW) && !members.has(whose)) this.#requests.drop(whose);
    }
  }

  afterStandstill(standstill: HostDowntime): void {
    this.#requests.afterStandstill(standstill);
  }

  close(): void {
    this.#requests.close();
  }
}
