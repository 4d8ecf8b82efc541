/** All classes of a host: opened, and read from the store. */
import { rosterIn } from '../../class/roster.ts';
import { classStream, rosterStream } from '../base/stream-names.ts';
import type { ClassEvent, ClassSettings } from '../../class/events.ts';
import { CLASS_DEFAULTS, evolveClass, NO_CLASS, type ClassState } from '../../class/state.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Clock } from '../base/clock.ts';
import { IdempotentRequests } from '../base/idempotent-requests.ts';
import { inSteps } from '../base/time-slicing.ts';
import { Registry } from '../base/registry.ts';
import { sizeOf } from '../base/store.ts';
import type { Room } from '../room/room.ts';
import { Classroom } from './classroom.ts';
import type { ClassDeps } from './deps.ts';

/** A class, from the lines of its log. */
export async function classIn(lines: readonly string[], clock: Pick<Clock, 'soon'>): Promise<ClassState> {
  let state = NO_CLASS;
  await inSteps(lines, clock, (line) => {
    state = evolveClass(state, JSON.parse(line) as ClassEvent);
  });
  return state;
}

export class Classes extends Registry<Classroom> {
  readonly #deps: ClassDeps;
  /** By the hash of the token that each is opened with. */
  readonly #opened: IdempotentRequests<{ readonly code: string }>;

  constructor(deps: Omit<ClassDeps, 'drop'>) {
    super((code) => this.#load(code));
    this.#deps = {
      ...deps,
      drop: (classroom) => {
        deps.metrics.outdated.inc();
        this.drop(classroom, 'moved');
      },
    };
    this.#opened = new IdempotentRequests(deps.clock);
    deps.commit.onStall(() => {
      for (const { presence } of this) presence.changed();
    });
  }

  /** A new class. `link` is the hash of its instructor's token, `passphrase` what is kept of theirs; empty: there is none. */
  async open(
    link: string,
    passphrase: () => Promise<string>,
    settings: ClassSettings = CLASS_DEFAULTS,
  ): Promise<Classroom | Refused> {
    const opened = await this.#opened.once(link, async () => this.#openNew(link, await passphrase(), settings));
    return 'ok' in opened ? opened : ((await this.find(opened.code)) ?? refused('unknown-class', opened));
  }

  /** A room of a class was read, or a game has begun or ended in it: its class sees to it. */
  async follow(room: Room): Promise<void> {
    const code = room.state.class;
    const classroom = code === null ? null : await this.#latest(code);
    await classroom?.follow(room);
  }

  /** As the store has it by now: one that is behind would undo in its rooms what others have decided. */
  async #latest(code: string): Promise<Classroom | null> {
    const known = this.running(code);
    if (known !== null) this.dropBehind(await this.#deps.store.lengths([classStream(code)]));
    return this.find(code);
  }

  /** These games are as old as games get. False where nobody has the class open. */
  async expire(code: string, sessions: readonly string[]): Promise<boolean> {
    const classroom = await this.loaded(code);
    for (const session of sessions) classroom?.runInternal({ type: 'erase', session, due: true }, () => undefined);
    return classroom !== null;
  }

  /** Those that are in memory. */
  streams(): readonly string[] {
    return [...this].map(({ code }) => classStream(code));
  }

  async #openNew(link: string, passphrase: string, settings: ClassSettings): Promise<{ code: string } | Refused> {
    const code = await this.#deps.freeCode();
    const past = { state: NO_CLASS, length: 0, size: 0, commands: new Set<string>(), names: new Map(), roster: [] };
    const classroom = this.add(new Classroom(code, this.#deps, past));
    const refusal = await new Promise<Refused | null>((resolve) => {
      classroom.runInternal({ type: 'open', code, link, passphrase, settings }, resolve);
    });
    if (refusal === null) return { code };
    this.drop(classroom, null);
    return refusal;
  }

  async #load(code: string): Promise<Classroom | null> {
    const { store, clock } = this.#deps;
    const stretches = await store.read(classStream(code));
    if (stretches.length === 0) return null;
    const lines = stretches.flatMap((stretch) => stretch.lines);
    return new Classroom(code, this.#deps, {
      state: await classIn(lines, clock),
      length: lines.length,
      size: sizeOf(stretches),
      commands: new Set(stretches.flatMap(({ commands }) => commands)),
      names: await store.names(classStream(code)),
      roster: rosterIn(await store.names(rosterStream(code))),
    });
  }
}
