/** Splits a long stream into chunks for transfer between threads. A chunk is a few long strings, so it unpacks fast. */
import type { Stretch } from '../../shared/host/base/store.ts';

/** Many stretches in one. */
export interface Chunk {
  readonly after: number;
  readonly lines: string;
  readonly commands: string;
  readonly isLast: boolean;
}

/** Characters. */
const CHUNK_SIZE = 512 * 1024;

export function* chunksOf(stretches: readonly Stretch[]): Generator<Chunk, undefined> {
  for (let i = 0; i < stretches.length;) {
    const after = stretches[i]?.after ?? 0;
    const lines: string[] = [];
    const commands: string[] = [];
    for (let size = 0; size < CHUNK_SIZE && i < stretches.length; i += 1) {
      const stretch = stretches[i];
      const text = stretch?.lines.join('\n') ?? '';
      lines.push(text);
      commands.push(...(stretch?.commands ?? []));
      size += text.length;
    }
    yield { after, lines: lines.join('\n'), commands: commands.join(' '), isLast: i === stretches.length };
  }
}

export function stretchOf({ after, lines, commands }: Chunk): Stretch {
  return { after, lines: lines.split('\n'), commands: commands === '' ? [] : commands.split(' ') };
}
