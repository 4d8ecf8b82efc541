/** Keeps a class quick to open: it takes snapshots, moves finished work to caches ("shelves"), and loads those on request. */
import { scopeKey, workIn } from '#shared/class/evidence/evidence.ts';
import type { Scope } from '#shared/class/base/activities.ts';
import {
  EMPTY_SHELF,
  scopesOf,
  workToArchive,
  addToShelf,
  withoutArchived,
  withShelfRecalled,
  withWork,
  type ArchiveShelf,
} from '#shared/class/marks/shelves.ts';
import { trimClassState } from '#shared/class/whole/class.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import { chunksSize, type Append } from '../../base/store.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { ClassDeps } from '../base/deps.ts';
import {
  readShelf,
  replayClass,
  writeShelf,
  writeSnapshot,
  type Snapshot,
  type StoredLog,
  type StoredShelf,
} from './snapshots.ts';
import { storedScopes } from '#shared/class/meetings/sittings.ts';
import type { Shelves } from '../base/log.ts';

/**
 * A snapshot is taken once the log since the last one has `least` characters, and `share` of that snapshot's size. The
 * threshold is lower at a pause, such as the end of a meeting, because the class will probably be opened from there.
 */
const WORTH = { busy: { least: 512 * 1024, share: 1 / 2 }, pause: { least: 32 * 1024, share: 1 / 32 } };
/** Folding a line takes as long as reading this many characters. */
const LINE = 200;
/** The whole log may be this many times `classLog`. It must fit into memory whenever a cache has to be rebuilt. */
const WHOLE_LOG = 16;
/** How many recent command ids a snapshot keeps for deduplication: overall, and for each sender. */
const IDS = { all: 500, student: 8, instructor: 200 };
const SHELVES_IN_MEMORY = 3;

interface ArchivedLog {
  readonly code: string;
  readonly state: ClassState;
  /** Applies a change that is invisible to requests, to both the durable state and the decided one. */
  readonly trim: (change: (state: ClassState) => ClassState) => void;
  /** Called after a snapshot, with the command ids that it dropped. */
  readonly shrunk: (forgotten: readonly string[]) => void;
}

export class ClassArchive implements Shelves<ClassState> {
  readonly #log: ArchivedLog;
  readonly #deps: Pick<ClassDeps, 'protocols' | 'store' | 'clock' | 'limits' | 'log'>;
  #end: Omit<Snapshot, 'state' | 'commands'>;
  #commands: string[];
  #covered: StoredLog['covered'];
  /** Where the last attempt at a snapshot began, so that one that fails is not repeated at once. */
  #tried: Pick<Snapshot, 'length' | 'size'>;
  /** Writes and rebuilds run one at a time. */
  readonly #inTurn = oneAtATime();
  #isDue = false;
  readonly #shelves = new Map<string, StoredShelf>();

  constructor(log: ArchivedLog, deps: ClassDeps, { length, size, last, commands, covered }: StoredLog) {
    this.#log = log;
    this.#deps = deps;
    this.#end = { length, size, last };
    this.#commands = [...commands];
    this.#covered = covered;
    this.#tried = covered;
  }

  /** The characters that count against `classLog`: those that are read to open the class. */
  get size(): number {
    const { size } = this.#end;
    return Math.max(this.#covered.bulk + size - this.#covered.size, Math.round(size / WHOLE_LOG));
  }

  add(append: Append): void {
    const { length, size, last } = this.#end;
    this.#end = {
      length: length + append.lines.length,
      size: size + chunksSize([append]),
      last: append.lines.at(-1) ?? last,
    };
    for (const id of append.commands) this.#commands.push(id);
  }

  async save(when: keyof typeof WORTH): Promise<void> {
    const { limits, log } = this.#deps;
    const { least, share } = WORTH[when];
    const since = when === 'pause' ? this.#covered : this.#tried;
    const tail = this.#end.size - since.size;
    const cost = tail + LINE * (this.#end.length - since.length);
    // A snapshot would copy a shared past, so a class that has one waits until it needs the space.
    const savesTime = this.#log.state.past === undefined && cost >= Math.max(least, share * this.#covered.bulk);
    const isWorth = savesTime || tail > limits.classLog / 8;
    if (isWorth && !this.#isDue) {
      this.#isDue = true;
      void this.#inTurn(async () => {
        await this.#save().catch((error: unknown) => {
          log.warn({ error, class: this.#log.code }, 'failed to store a snapshot of a class');
        });
        this.#isDue = false;
      });
    }
    await this.settled();
  }

  /** Resolves once nothing is being written. */
  settled(): Promise<void> {
    return this.#inTurn(() => Promise.resolve());
  }

  async recall(scope: Scope, who?: string): Promise<ClassState> {
    const key = scopeKey(scope);
    // More may be shelved during the wait, so each round looks at the state again.
    for (let shelf = this.#shelves.get(key); ; shelf = await this.#inTurn(() => this.#shelf(scope))) {
      const { state } = this.#log;
      const length = state.shelves.get(key);
      const isAtHand = who !== undefined && 'assignment' in scope && !workIn(state.portfolio, scope).get(who)?.shelved;
      if (length === undefined || isAtHand) return state;
      if (shelf !== undefined && shelf.length >= length) return withShelfRecalled(state, scope, shelf);
    }
  }

  async recallAll(...wanted: readonly Scope[]): Promise<ClassState> {
    const scopes = wanted.flatMap((scope) => storedScopes(this.#log.state, scope));
    const work = await Promise.all(
      scopes.map(async (one) => [one, workIn((await this.recall(one)).portfolio, one)] as const),
    );
    return work.reduce((state, [scope, its]) => withWork(state, scope, its), this.#log.state);
  }

  /** Shelves are written first. After a crash, the old snapshot still holds their work, and shelves it again. */
  async #save(): Promise<void> {
    const { protocols, store } = this.#deps;
    const { code } = this.#log;
    this.#tried = this.#end;
    for (const scope of scopesOf(this.#log.state)) {
      const { state } = this.#log;
      const { length } = this.#end;
      const settled = workToArchive(protocols, state, scope);
      if (settled === null) continue;
      const before: ArchiveShelf = state.shelves.has(scopeKey(scope)) ? await this.#shelf(scope) : EMPTY_SHELF;
      await writeShelf(store, code, scope, { ...addToShelf(state, before, settled), length });
      this.#shelves.delete(scopeKey(scope));
      this.#log.trim((now) => withoutArchived(protocols, now, scope, settled, length));
    }
    this.#log.trim(trimClassState);
    const end = this.#end;
    const commands = recentOf(this.#commands);
    const kept = new Set(commands);
    const forgotten = this.#commands.filter((id) => !kept.has(id));
    this.#commands = [...commands];
    const bulk = await writeSnapshot(protocols, store, code, { ...end, state: this.#log.state, commands });
    this.#covered = { length: end.length, size: end.size, bulk };
    this.#log.shrunk(forgotten);
  }

  /** A shelf that is older than the state expects was overwritten by a server that had fallen behind. */
  async #shelf(scope: Scope): Promise<StoredShelf> {
    const key = scopeKey(scope);
    const isCurrent = (one?: StoredShelf | null): one is StoredShelf =>
      (one?.length ?? -1) >= (this.#log.state.shelves.get(key) ?? 0);
    const held = this.#shelves.get(key);
    const found = isCurrent(held) ? held : await readShelf(this.#deps.store, this.#log.code, scope);
    const shelf = isCurrent(found) ? found : await this.#rebuild(scope);
    this.#shelves.delete(key);
    this.#shelves.set(key, shelf);
    for (const old of [...this.#shelves.keys()].slice(0, -SHELVES_IN_MEMORY)) this.#shelves.delete(old);
    return shelf;
  }

  async #rebuild(scope: Scope): Promise<StoredShelf> {
    const { protocols, store, log } = this.#deps;
    const { code } = this.#log;
    const whole = await replayClass(this.#deps, code);
    if (whole === null || whole.length < (this.#log.state.shelves.get(scopeKey(scope)) ?? 0))
      throw new Error(`the log of class ${code} has been deleted or cut short`);
    const { state, length } = whole;
    const shelf = {
      ...addToShelf(state, EMPTY_SHELF, workToArchive(protocols, state, scope) ?? EMPTY_SHELF),
      length,
    };
    await writeShelf(store, code, scope, shelf).catch((error: unknown) => {
      log.warn({ error, class: code }, 'failed to store a shelf of a class');
    });
    return shelf;
  }
}

/** An id begins with its sender. A client resends only the few commands whose answers it has not received. */
function recentOf(ids: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  const isRecent = (id: string, age: number): boolean => {
    const [sender = ''] = id.split(':', 1);
    const count = (counts.get(sender) ?? 0) + 1;
    counts.set(sender, count);
    return age < IDS.all || count <= (sender === 'instructor' ? IDS.instructor : IDS.student);
  };
  return ids.toReversed().filter(isRecent).toReversed();
}
