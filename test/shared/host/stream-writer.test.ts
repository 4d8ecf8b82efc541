import { expect, test } from 'vitest';
import { EventStream } from '#shared/host/base/event-stream.ts';
import { LogBudget } from '#shared/host/base/log-budget.ts';
import { GroupCommit } from '#shared/host/base/group-commit.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { StreamWriter } from '#shared/host/base/stream-writer.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { eventually } from '../../support/eventually.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { moodyStore } from '../../support/moody-store.ts';

interface Said {
  readonly said: string;
}

/** A writer of one stream of texts, as it holds it, and what it answered. */
function writerOn(store = moodyStore(memoryStore(Date.now))) {
  const clock = fakeClock();
  const nothing = (): undefined => undefined;
  const metrics = { commit: { observe: nothing }, publish: { observe: nothing }, storeFailures: { inc: nothing } };
  const commit = new GroupCommit({ store, clock, metrics, onError: nothing });
  const stream = new EventStream<readonly string[], Said>({
    name: 'texts',
    state: [],
    length: 0,
    evolve: (texts, { said }) => [...texts, said],
    show: (texts) => texts,
  });
  const outdated: number[] = [];
  const owner = {
    get gathered() {
      return stream.gathered;
    },
    take: () => stream.take(),
    publish: () => {
      stream.publish();
      return nothing;
    },
    outdated: () => void outdated.push(1),
  };
  const writer = new StreamWriter(
    owner,
    { commit, clock, metrics },
    new LogBudget({ clock, limits: LIMITS }, { most: LIMITS.roomLog, size: 0, people: () => new Map(), capacity: 1 }),
    [],
  );
  const answers: string[] = [];
  const say = (id: string, said = id): void => {
    const decide = (): boolean => {
      stream.add({ said });
      stream.note(id);
      return true;
    };
    writer.run(
      id,
      { who: 'somebody' },
      decide,
      (refusal: Refused | null) => void answers.push(`${id}: ${refusal?.code ?? 'ok'}`),
    );
  };
  const kept = async (): Promise<readonly string[]> => (await store.read('texts')).flatMap(({ lines }) => lines);
  return { store, stream, commit, say, answers, outdated, kept };
}

test('a command is published and answered only once it is durable, and a duplicate runs once', async () => {
  const { store, stream, say, answers, kept } = writerOn();
  store.slowCommits = true;
  say('a');
  say('a');
  await eventually(() => store.waiting() === 1, 'the commit');
  expect([stream.pending, stream.durable, answers]).toEqual([['a'], [], []]);
  store.slowCommits = false;
  store.letGo();
  await eventually(() => answers.length === 2, 'the answers');
  expect([stream.durable, answers, await kept()]).toEqual([['a'], ['a: ok', 'a: ok'], ['{"said":"a"}']]);
});

test('once another server has written to the stream, pending and later commands are refused as moved and not stored', async () => {
  const { store, commit, say, answers, outdated, kept } = writerOn();
  store.slowCommits = true;
  say('a');
  await eventually(() => store.waiting() === 1, 'the commit');
  // Another copy has written as many lines as this one is about to lose.
  await memoryCommit(store, 'another');
  say('b');
  store.slowCommits = false;
  store.letGo();
  await eventually(() => answers.length === 2, 'the answers');
  expect(answers).toEqual(['a: moved', 'b: moved']);
  say('c');
  await eventually(() => answers.length === 3, 'the answers');
  await commit.drained();
  expect([answers.at(-1), outdated, await kept()]).toEqual(['c: moved', [1], ['{"said":"another"}']]);
});

async function memoryCommit(store: ReturnType<typeof moodyStore>, said: string): Promise<void> {
  store.slowCommits = false;
  await store.commit([{ stream: 'texts', after: 0, lines: [JSON.stringify({ said })], commands: [] }]);
  store.slowCommits = true;
}
