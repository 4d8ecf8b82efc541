/** One simulated class, and copies of it under other codes, with which to fill a database. */
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { ServerStore, Store } from '#shared/host/base/store.ts';
import { SimulatedTerm } from './simulated-term.ts';

export interface StoredClass {
  readonly games: number;
  /** Stores the class with its rooms, games and names, but without its pictures. Each `number` gives it other ids. */
  readonly copyTo: (store: Store, number: number) => Promise<void>;
}

const COPIED = /^(class|roster|reasons|snapshot|shelf|digests|room|session)\//;
/** A copy's id is as long as the original. It has the copy's number, and then its own, in characters that codes may have. */
const DIGITS = 3;
const digitsOf = (number: number): string =>
  number.toString(8).padStart(DIGITS, '0').replaceAll('0', '8').replaceAll('1', '9');

export async function storedClass(students: number, meetings: number): Promise<StoredClass> {
  const memory = memoryStore(() => 0);
  const named = new Set<string>();
  const source: ServerStore = {
    ...memory,
    setName: (stream, member, name) => memory.setName(noted(stream), member, name),
    setNames: (stream, names) => memory.setNames(noted(stream), names),
  };
  function noted(stream: string): string {
    named.add(stream);
    return stream;
  }
  const term = new SimulatedTerm(students, 'coarse', 1, source);
  await term.open();
  for (let week = 1; week <= meetings; week += 1) {
    await term.meet();
    await term.doHomework();
    await term.nextWeek();
  }
  await term.server.restart();

  const logs = (await source.idleSince(Infinity)).filter((stream) => COPIED.test(stream));
  const ids = logs.map((stream) => stream.split('/')[1] ?? '');
  const anyId = new RegExp(ids.join('|'), 'g');

  async function copyTo(store: Store, number: number): Promise<void> {
    const copies = new Map(ids.map((id, i) => [id, `${digitsOf(number)}${tailOf(i, id.length - DIGITS)}`]));
    const renamed = (text: string): string => text.replaceAll(anyId, (id) => copies.get(id) ?? id);
    for (const stream of logs) {
      const isGame = stream.startsWith('session/');
      const appends = (await source.read(stream)).map(({ after, lines, commands }) => ({
        stream: renamed(stream),
        after,
        // Only a game's header has an id.
        lines: isGame && after > 0 ? lines : lines.map(renamed),
        commands,
      }));
      await store.commit(appends);
    }
    for (const stream of [...named].filter((one) => COPIED.test(one))) {
      const rows = [...(await source.names(stream))];
      // A cache is cut into rows anywhere, even within an id.
      const whole = renamed(rows.map(([, text]) => text).join(''));
      let end = 0;
      const copied = rows.map(([member, { length }]) => [member, whole.slice(end, (end += length))] as const);
      await store.setNames(renamed(stream), new Map(copied));
    }
  }
  return { games: logs.filter((stream) => stream.startsWith('session/')).length, copyTo };
}

function tailOf(index: number, length: number): string {
  const letters = 'ABCDEFGHJKMNPQRS';
  return [...index.toString(16).padStart(length, '0')].map((digit) => letters[parseInt(digit, 16)]).join('');
}
