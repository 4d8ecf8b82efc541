/** What a server's store must do besides: it keeps the list of streams that are due for a review. */
import { expect, onTestFinished, test } from 'vitest';
import { append } from './store-contract.ts';

export function serverStoreContract(open): void {
  async function withStreams() {
    const store = await open();
    onTestFinished(() => store.close());
    await store.commit([append('class/C', 0), append('room/R', 0), append('session/S', 0)]);
    return { store, dueBy: async (moment) => [...(await store.dueBy(moment))].sort() };
  }

  test('a new stream is due at once, and then at the time that it is given, or never', async () => {
    const { store, dueBy } = await withStreams();
    expect(await dueBy(0)).toEqual(['class/C', 'room/R', 'session/S']);
    await store.setDue(['class/C', 'room/R'], 1000);
    await store.setDue(['session/S'], Infinity);
    expect([await dueBy(999), await dueBy(1000)]).toEqual([[], ['class/C', 'room/R']]);
    await store.remove('room/R');
    expect(await dueBy(Number.MAX_SAFE_INTEGER)).toEqual(['class/C']);
  });

  test('an append makes a class due again, but no other stream', async () => {
    const { store, dueBy } = await withStreams();
    await store.setDue(['class/C', 'room/R', 'session/S'], Infinity);
    await store.commit([append('class/C', 1), append('room/R', 1), append('session/S', 1)]);
    expect(await dueBy(0)).toEqual(['class/C']);
  });
}
