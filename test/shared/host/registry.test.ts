import { expect, test } from 'vitest';
import { Registry, type RegistryItem } from '#shared/host/base/registry.ts';

/** Something that runs, and tells why it was closed. */
function running(code: string, closed: (string | null)[], idle = 0): RegistryItem {
  return {
    code,
    held: () => [],
    outdated: () => undefined,
    settled: () => Promise.resolve(),
    idleFor: () => idle,
    close: (reason) => void closed.push(reason),
  };
}

test('concurrent lookups share one read, and a miss is not cached', async () => {
  const read: string[] = [];
  const registry = new Registry((code) => {
    read.push(code);
    return Promise.resolve(code === 'A' ? running(code, []) : null);
  });
  const [first, second] = await Promise.all([registry.find('A'), registry.find('A')]);
  expect(first).toBe(second);
  expect([await registry.find('B'), await registry.find('B')]).toEqual([null, null]);
  expect(read).toEqual(['A', 'B', 'B']);
});

test('an entry that nobody has open is unloaded after its idle time', () => {
  const closed: (string | null)[] = [];
  const registry = new Registry(() => Promise.resolve(null));
  registry.add(running('new', closed, 60_000));
  registry.add(running('old', closed, 60_001));
  registry.sweep(1);
  expect([...registry].map(({ code }) => code)).toEqual(['new']);
  expect(closed).toEqual(['moved']);
});

test('an entry that finishes loading after the host has stopped is closed at once', async () => {
  const closed: (string | null)[] = [];
  const registry = new Registry((code) => Promise.resolve(running(code, closed)));
  const found = registry.find('A');
  registry.stop();
  await found;
  expect([closed, [...registry]]).toEqual([[null], []]);
  await expect(registry.find('B')).rejects.toThrow('the host is shutting down');
});
