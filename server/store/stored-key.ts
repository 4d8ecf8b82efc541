/** The server's own secrets. Each is the only line of its stream. */
import type { Store } from '#shared/host/base/store.ts';

export type KeyStore = Pick<Store, 'read' | 'commit'>;

export const keyIn = (line: string): string => (JSON.parse(line) as { readonly key: string }).key;

/** Reads a key, or stores a new one if there is none. Servers that share a store get the same key. */
export async function storedKey(
  store: KeyStore,
  stream: string,
  newKey: () => string | Promise<string>,
): Promise<string> {
  for (;;) {
    const line = (await store.read(stream)).flatMap(({ lines }) => lines)[0];
    if (line !== undefined) return keyIn(line);
    // If another process wrote a key first, the next read returns that key.
    await store.commit([{ stream, after: 0, lines: [JSON.stringify({ key: await newKey() })], commands: [] }]);
  }
}
