/** The registry of a host's classes. It creates classes and loads them from the store. */
import { firstStepRefusal } from '#shared/class/meetings/steps/table.ts';
import { findProtocol } from '#shared/engine/game/protocol-id.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { classStream, courseStream } from '../../base/stream-names.ts';
import type { InternalClassCommand } from '#shared/class/whole/types.ts';
import type { ClassSettings } from '#shared/class/meetings/rooms/types.ts';
import { presetAgendas, type StoredStep } from '#shared/class/meetings/agenda/agenda.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { IdempotentRequests } from '../../base/idempotent-requests.ts';
import { Registry } from '../../base/registry.ts';
import type { Room } from '../../room/room.ts';
import { personalDataOfPast, pseudonymsIn, readPersonalData, storePersonalData } from '../people/personal-data.ts';
import { readReasons } from '../meetings/reasons.ts';
import { Classroom, type LoadedClass } from './classroom.ts';
import type { ClassDeps } from '../base/deps.ts';
import { DAY_MS, HOUR_MS } from '#shared/class/base/calendar-day.ts';
import { emptyLogAfter, readClass } from './snapshots.ts';
import type { ClassPast } from '#shared/class/base/past.ts';
import { hasSeats, selectableProtocols } from '#shared/engine/game/outline.ts';
import type { RoomAccess } from '../../room/room-view.ts';
import { removeClass, streamsUsedBy } from './removal.ts';
import { passFor } from './room-access.ts';
import { scopesOf } from '#shared/class/marks/shelves.ts';
import type { OnCommit } from '../../base/stream-writer.ts';
import { NewerStream } from '../../base/log-version.ts';
import { DamagedStream } from '../../base/store.ts';
import { classCodesOfAccount } from '../people/team-accounts.ts';
import { peopleIn } from '#shared/class/homework/attempts.ts';

/** A `trial` is a rehearsal that was opened without a password. It stores no pictures, and lasts a day. */
export type ClassKind = 'real' | 'rehearsal' | 'trial';

type Opening = Omit<Extract<InternalClassCommand, { type: 'open' }>, 'type' | 'code' | 'link'>;

export class Classes extends Registry<Classroom> {
  readonly #deps: ClassDeps;
  /** Keyed by the hash of the token that creates the class. */
  readonly #opened: IdempotentRequests<{ readonly code: string }>;

  constructor(deps: ClassDeps) {
    super((code) => this.#load(code));
    this.#deps = deps;
    this.#opened = new IdempotentRequests(deps.clock);
    deps.commit.onStall(() => {
      for (const { presence } of this) presence.changed();
    });
  }

  /** Creates a class. `link` is the hash of the instructor's token. `passphrase` gives its stored form, or ''. */
  async open(
    link: string,
    passphrase: () => Promise<string>,
    chosen?: ClassSettings,
    agenda?: readonly StoredStep[],
    kind: ClassKind = 'real',
  ): Promise<Classroom | Refused> {
    const protocol = findProtocol(selectableProtocols(this.#deps.protocols), chosen?.room ?? {});
    if (protocol === undefined) return refused('not-offered');
    // The default agenda has games, so a protocol that can't be played starts with its first prepared agenda.
    const steps = agenda ?? (hasSeats(protocol.outline) ? undefined : presetAgendas(protocol.outline)[0]);
    const misfit = firstStepRefusal(protocol.outline, steps ?? []);
    if (misfit) return refused(misfit);
    const settings = chosen ?? { room: defaultSettings(protocol.outline), leftovers: 'bots' };
    return this.#openOnce(link, kind, async () => ({ passphrase: await passphrase(), settings, agenda: steps }));
  }

  /** Creates a class that continues a shared past, which ended at the last full hour. */
  openAfter(link: string, kind: ClassKind, shared: Omit<ClassPast, 'endsAt'>): Promise<Classroom | Refused> {
    const now = this.#deps.wallTime();
    const past = { ...shared, endsAt: now - (now % HOUR_MS) };
    return this.#openOnce(link, kind, async () => {
      const { state } = await emptyLogAfter(this.#deps, past);
      return { passphrase: '', settings: state.settings, past };
    });
  }

  /** Notifies the class that one of its rooms was loaded, or that a game began or ended there. */
  async follow(room: Room): Promise<void> {
    const code = room.state.class;
    const classroom = code === null ? null : await this.latest(code);
    await classroom?.follow(room);
  }

  /** The credential by which a room recognises this token's holder. */
  async passFor(room: Room, tokenHash: string): Promise<RoomAccess> {
    const code = room.state.class;
    const classroom = code === null ? null : await this.find(code);
    return classroom === null ? { key: tokenHash } : passFor(classroom, room.code, tokenHash);
  }

  /** The classes whose teaching team may include this campus account. Unreadable classes are skipped. */
  async tiedTo(person: string): Promise<readonly Classroom[]> {
    const found: Classroom[] = [];
    for (const code of await classCodesOfAccount(this.#deps.store, person)) {
      const classroom = await this.latest(code).catch((error: unknown) => {
        if (error instanceof DamagedStream || error instanceof NewerStream) return null;
        throw error;
      });
      if (classroom !== null) found.push(classroom);
    }
    return found;
  }

  /** The class, up to date with the store. A stale copy would undo other hosts' decisions in its rooms. */
  async latest(code: string): Promise<Classroom | null> {
    const known = this.running(code);
    if (known !== null) this.dropStale(await this.#deps.store.lengths([classStream(code)]));
    return this.find(code);
  }

  /** Marks these games as expired. Returns false if the class is not in memory. */
  async expire(code: string, sessions: readonly string[]): Promise<boolean> {
    const classroom = await this.loaded(code);
    const unstored = await classroom?.term.storeMarks();
    if (unstored) throw new Error(`could not store the marks of class ${code}: ${unstored.code}`);
    for (const session of sessions) classroom?.runInternal({ type: 'erase', session, due: true }, () => undefined);
    return classroom !== null;
  }

  /** Deletes a class with its rooms, games and names. Its log goes last, so the owner can try again after a failure. */
  async delete(classroom: Classroom, answer: OnCommit): Promise<void> {
    const { store, rooms } = this.#deps;
    const { code, archive, recaps, personalData, reasons, presence } = classroom;
    // This write fails if another server has taken the class over.
    const refusal = await classroom.term.record({ type: 'visited' });
    if (refusal !== null) return answer(refusal);
    const running = [classroom, ...rooms.ofClass(code)];
    const games = rooms.ofClass(code).flatMap((room) => room.held().map(({ stream }) => stream));
    for (const one of running) one.close(null);
    try {
      await Promise.all(running.map((one) => one.settled()));
      await recaps.settled();
      await Promise.all([archive.settled(), personalData.close(), reasons.settled(), classroom.teamAccounts.prune()]);
      for (const stream of new Set([...games, ...(await streamsUsedBy(this.#deps, code))])) await store.remove(stream);
      await removeClass(store, code, scopesOf(classroom.state));
      answer(null);
      presence.dismiss('removed', () => true);
      for (const room of rooms.ofClass(code)) room.presence.dismiss('removed', () => true);
    } finally {
      this.dropWithRooms(classroom);
    }
  }

  /** Deletes a trial whose day is over, even if it is in use. After a refusal, the next sweep tries again. */
  async endTrial(code: string): Promise<void> {
    const classroom = await this.latest(code);
    if (classroom !== null) await this.delete(classroom, () => undefined);
  }

  dropWithRooms(classroom: Classroom): void {
    const { rooms } = this.#deps;
    for (const room of rooms.ofClass(classroom.code)) rooms.drop(room, 'moved');
    this.drop(classroom, 'moved');
  }

  streams(): readonly string[] {
    return [...this].map(({ code }) => classStream(code));
  }

  /** A retry with the same `link` gets the same class. */
  async #openOnce(link: string, kind: ClassKind, opening: () => Promise<Opening>): Promise<Classroom | Refused> {
    const opened = await this.#opened.once(link, async () => this.#openNew(link, kind, await opening()));
    return 'ok' in opened ? opened : ((await this.find(opened.code)) ?? refused('unknown-class', opened));
  }

  async #openNew(link: string, kind: ClassKind, opening: Opening): Promise<{ code: string } | Refused> {
    const { store, wallTime } = this.#deps;
    const { past } = opening;
    const log = await emptyLogAfter(this.#deps, past);
    const people = past ? await personalDataOfPast(store, past) : { names: new Map(), roster: new Map() };
    const code = await this.#deps.freeCode();
    const classroom = this.add(this.#build(code, { ...log, ...people, reasons: [], course: new Map() }));
    const trialEnds = kind === 'trial' ? wallTime() + DAY_MS : undefined;
    const refusal = await new Promise<Refused | null>((resolve) => {
      classroom.runInternal({ type: 'open', code, link, rehearsal: kind !== 'real', trialEnds, ...opening }, resolve);
      classroom.downtime.begin();
    });
    if (refusal !== null) {
      this.drop(classroom, null);
      return refusal;
    }
    classroom.pictures.adopt(opening);
    if (past) await storePersonalData(store, code, people);
    return { code };
  }

  #build(code: string, past: LoadedClass): Classroom {
    return new Classroom(code, this.#deps, past, (classroom) => {
      this.#deps.metrics.outdated.inc();
      this.drop(classroom, 'moved');
    });
  }

  async #load(code: string): Promise<Classroom | null> {
    const { store, limits } = this.#deps;
    const stored = await readClass(this.#deps, code);
    if (stored === null) return null;
    const personalData = await readPersonalData(this.#deps, code, pseudonymsIn(stored.state, peopleIn(stored.state)));
    const course = await store.names(courseStream(code));
    const classroom = this.#build(code, {
      ...stored,
      ...personalData,
      course,
      reasons: await readReasons(this.#deps, code),
    });
    await classroom.downtime.catchUp();
    // Without its snapshot, a class may count as full. Its first request then waits until a new snapshot frees the space.
    const isShort = classroom.size() > limits.classLog / 2;
    const saving = classroom.archive.save('pause');
    if (isShort) await saving;
    return classroom;
  }
}
