/**
 * Stores the pictures of classes (ADR 43). Each is a one-line stream, whose names list the classes that reference it. A
 * class's album lists its pictures. A picture is deleted when the last class releases it.
 */
import type { MarksState } from '#shared/class/marks/types.ts';
import type { UploadedPicture } from '#shared/class/base/pictures.ts';
import { picturesIn } from '#shared/files/picture.ts';
import { MEGABYTE } from '#shared/files/text-file.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import { DamagedStream, type Store } from '../../base/store.ts';
import { pictureListStream, classStream, pictureStream } from '../../base/stream-names.ts';
import { inSteps } from '../../base/time-slicing.ts';
import type { ClassDeps } from '../base/deps.ts';
import { packToLines } from '../base/packed-text.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import type { ClassLog } from '../base/log.ts';

interface AlbumEntry {
  readonly bytes: number;
  /** When the class last added the picture, in milliseconds since 1970. */
  readonly at: number;
}

/** A tiny picture counts as this large, so the quota limits their number too. */
const LEAST_BYTES = 20_000;

/** Classes share pictures, so one queue orders the changes of them all. */
const inTurn = oneAtATime();

export async function storedPicture(store: Store, id: string): Promise<UploadedPicture | null> {
  const line = (await store.read(pictureStream(id)))[0]?.lines[0];
  return line === undefined ? null : (JSON.parse(line) as UploadedPicture);
}

export function releasePictures(store: Store, code: string): Promise<void> {
  return inTurn(async () => {
    for (const id of (await store.names(pictureListStream(code))).keys()) await release(store, code, id);
    await store.remove(pictureListStream(code));
  });
}

async function release(store: Store, code: string, id: string): Promise<void> {
  const stream = pictureStream(id);
  await store.forgetName(stream, code);
  if ((await store.names(stream)).size === 0) await store.remove(stream);
  await store.forgetName(pictureListStream(code), id);
}

/** Writes the picture unless it is there already. A damaged copy is replaced, and keeps its holders. */
async function write(store: Store, picture: UploadedPicture): Promise<void> {
  const stream = pictureStream(picture.id);
  try {
    if ((await storedPicture(store, picture.id)) !== null) return;
  } catch (error) {
    if (!(error instanceof DamagedStream)) throw error;
    const holders = await store.names(stream);
    await store.remove(stream);
    await store.setNames(stream, holders);
  }
  await store.commit([{ stream, after: 0, lines: [JSON.stringify(picture)], commands: [] }]);
}

export class ClassPictures {
  readonly #log: ClassLog<MarksState>;
  readonly #deps: ClassDeps;

  constructor(log: ClassLog<MarksState>, deps: ClassDeps) {
    this.#log = log;
    this.#deps = deps;
  }

  /** `quota`: the most bytes of all the class's pictures. */
  add(picture: UploadedPicture, quota: number): Promise<Refused | null> {
    const fits = async (): Promise<boolean> => {
      const album = await this.#album();
      const used = [...album.values()].reduce((sum, { bytes }) => sum + Math.max(bytes, LEAST_BYTES), 0);
      return album.has(picture.id) || used + picture.bytes <= quota;
    };
    return inTurn(async () => {
      if (this.#log.writer.closed) return refused('moved');
      if (this.#log.decided.trialEnds !== undefined) return refused('no-pictures-in-rehearsal');
      if (!(await fits())) {
        await this.#releaseUnused();
        if (!(await fits())) return refused('pictures-full', { limit: quota / MEGABYTE });
      }
      await this.#hold(picture);
      await write(this.#deps.store, picture);
      return null;
    });
  }

  /** References the pictures in material copied from another class, so that they outlive that class. A rehearsal doesn't. */
  adopt(material: object): void {
    const { store, log } = this.#deps;
    const ids = picturesIn(material);
    if (ids.length === 0 || this.#log.decided.rehearsal !== null) return;
    inTurn(async () => {
      const album = await this.#album();
      const stored = await store.lengths(ids.map(pictureStream));
      for (const id of ids.filter((one) => !album.has(one) && stored.has(pictureStream(one)))) {
        const picture = await storedPicture(store, id);
        if (picture !== null) await this.#hold(picture);
      }
    }).catch((error: unknown) => {
      log.error({ error, class: this.#log.code }, 'failed to keep a picture from another class');
    });
  }

  async #album(): Promise<ReadonlyMap<string, AlbumEntry>> {
    const rows = await this.#deps.store.names(pictureListStream(this.#log.code));
    return new Map([...rows].map(([id, entry]) => [id, JSON.parse(entry) as AlbumEntry]));
  }

  /** Writes the album entry first, so that a crash can't leave a reference that deleting the class would miss. */
  async #hold({ id, bytes }: UploadedPicture): Promise<void> {
    const { store, wallTime } = this.#deps;
    const { code } = this.#log;
    await store.setName(pictureListStream(code), id, JSON.stringify({ bytes, at: wallTime() } satisfies AlbumEntry));
    await store.setName(pictureStream(id), code, 'holds');
  }

  /** Keeps pictures added in the last day, because an unsaved draft in a browser may use them. */
  async #releaseUnused(): Promise<void> {
    const { store, wallTime } = this.#deps;
    const old = [...(await this.#album())].filter(([, { at }]) => wallTime() - at > DAY_MS);
    if (old.length === 0) return;
    const used = await picturesInUse(this.#deps, this.#log.decided);
    for (const [id] of old) if (!used.has(id)) await release(store, this.#log.code, id);
  }
}

/** Also scans the log, because students can look back at past meetings' votes, which are no longer in the state. */
async function picturesInUse({ store, clock }: ClassDeps, state: MarksState): Promise<ReadonlySet<string>> {
  const used = new Set(picturesIn(packToLines(state)));
  const lines = (await store.read(classStream(state.code))).flatMap((chunk) => chunk.lines);
  await inSteps(lines, clock, (line) => {
    if (/"type":"(discussion-opened|vote-corrected)"/.test(line)) for (const id of picturesIn(line)) used.add(id);
  });
  return used;
}
