/** Raft's board, on positions that the puzzles' model can't reach. */
import { fireEvent, within } from '@testing-library/svelte';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { layOutMap, foldLetters, firstDivergentStep, stepsShown } from '#client/protocols/raft/board/layout.ts';
import RaftBoard from '#client/protocols/raft/board/RaftBoard.svelte';
import LogRepair from '#client/protocols/raft/course/LogRepair.svelte';
import { cleanup, render, screen } from '../../support/render.ts';

afterEach(cleanup);

const logOf = (length) => Array.from({ length }, (_, place) => ({ term: 1 + Math.floor(place / 4), place }));
const serversOf = (logs) => logs.map((log, id) => ({ name: `S${id + 1}`, log }));
const rowOf = (id) => document.querySelector(`[data-server="${id}"]`).textContent.replaceAll(/\s+/g, ' ');
const press = (name) => fireEvent.click(screen.getByRole('button', { name }));

test('five servers are drawn with no-ops, outages, replies, heartbeats and batches', () => {
  const log = [...logOf(1), { term: 2, place: null }];
  const extras = [{ route: log }, { votedFor: 4 }, {}, { outage: 'down' }, { outage: 'cut-off' }];
  const servers = serversOf([log, log, [], [], []]).map((server, id) => ({ ...server, ...extras[id] }));
  const letters = [
    { kind: 'append-reply', from: 1, to: 0, isRefusal: false, step: 2 },
    { kind: 'request-reply', from: 2, to: 0, isRefusal: true },
    { kind: 'append', from: 0, to: 1, step: 3, entries: [] },
    { kind: 'append', from: 0, to: 2, step: 1, entries: logOf(9) },
  ].map((letter, id) => ({ ...letter, id: `m${id}`, term: 3 }));
  render(RaftBoard, { view: { servers, letters, hasMap: true } });
  expect(rowOf(0)).toMatch(/term 2 no-op committed.*S2, term 3 ✓ step 2.*S3, term 3 refused/);
  expect(rowOf(1)).toMatch(/^(?!.*committed).*voted for S5.*heartbeat/);
  expect(rowOf(2)).toContain('steps 1–9');
  expect(rowOf(3)).toContain('down');
  expect(rowOf(4)).toContain('cut off');
  expect(document.querySelectorAll('.army')).toHaveLength(5);
  expect(screen.queryByRole('button')).toBeNull();
});

test('the board can mark part of a log as unknown, or hide all logs', () => {
  const servers = serversOf([logOf(3), logOf(1), []]).map((one, id) => ({ ...one, isLogPartial: id === 1 }));
  render(RaftBoard, { view: { servers } });
  expect([0, 1, 2].map((id) => rowOf(id).match(/unknown/g)?.length)).toEqual([undefined, 2, undefined]);
  cleanup();
  render(RaftBoard, { view: { servers, hidesLogs: true } });
  expect(document.body.textContent).not.toContain('step');
});

test('an append states the term of the entry before its own', () => {
  render(LogRepair);
  const stated = [...document.querySelectorAll('.letter')].map((one) => /after\s+term (\d)/.exec(one.textContent)?.[1]);
  expect(stated).toEqual([undefined, '1', '1', '2', '3']);
});

test('crowded appends all show their step, their entry’s term and any previous term', () => {
  const letters = [1, 2, 3].map((step) => ({
    kind: 'append',
    id: `m${step}`,
    from: 0,
    to: 1,
    term: 3,
    step,
    entries: [{ term: step, place: step - 1 }],
    previousTerm: step - 1 || undefined,
  }));
  render(RaftBoard, { view: { servers: serversOf([[], [], []]), letters } });
  for (const unseen of document.querySelectorAll('.letter .hidden')) unseen.remove();
  expect([...document.querySelectorAll('.letter')].map((one) => one.textContent.replaceAll(/\s+/g, ' '))).toEqual([
    expect.stringMatching(/step 1 3 term 1 Mill/),
    expect.stringMatching(/step 2 3 after term 1 term 2 Ford/),
    expect.stringMatching(/step 3 3 after term 2 term 3 Pass/),
  ]);
});

test('long logs are first shown where they differ, and can be paged to either end', async () => {
  render(RaftBoard, { view: { servers: serversOf([logOf(20), [...logOf(8), { term: 9, place: 50 }], []]) } });
  expect(rowOf(1)).toContain('step 9 term 9');
  await press(/steps before/);
  expect(rowOf(0)).toContain('step 1 term 1');
  await press(/steps after/);
  await press(/steps after/);
  expect(rowOf(0)).toContain('step 20 term 5');
  expect(rowOf(1)).toContain('ends at step 9');
});

test('a server’s collapsed pile of letters can be paged through in its own lane, and a letter in it delivered', async () => {
  const request = { kind: 'request', term: 1, lastStep: 0, lastTerm: 0 };
  const idle = ['w', 'x', 'y', 'old'].map((id) => ({ ...request, id, from: 1, to: 0, state: 'idle' }));
  const letters = [...idle, { ...request, id: 'live', from: 0, to: 2, label: 'To C' }];
  const onmove = vi.fn();
  render(RaftBoard, { view: { servers: serversOf([[], [], []]), letters }, onmove });
  const lane = (id) => [...document.querySelectorAll(`[data-server="${id}"] .letter`)].map((one) => one.dataset.move);
  await press('4 idle');
  expect([lane(0), lane(2)]).toEqual([['w', 'x', 'y'], ['live']]);
  for (const name of ['1 idle', 'Back']) await press(name);
  expect(lane(0)).toEqual([]);
  for (const name of ['4 idle', '1 idle']) await press(name);
  await fireEvent.click(within(document.querySelector('[data-server="0"]')).getByRole('button', { name: /Vote\?/ }));
  expect(onmove.mock.calls).toEqual([['old']]);
});

test('collapsing letters into a pile loses none, fits the available slots, and never hides the hinted one', async () => {
  const some = fc.array(fc.record({ term: fc.nat(4), state: fc.constantFrom(undefined, 'idle') }), { minLength: 1 });
  await fc.assert(
    fc.property(some, fc.integer({ min: 2, max: 6 }), (drafts, slots) => {
      const letters = drafts.map((draft, id) => ({ ...draft, id: `m${id}` }));
      const { shown, piled } = foldLetters(letters, slots, letters.at(-1).id);
      expect(new Set([...shown, ...piled])).toEqual(new Set(letters));
      expect(shown.length + Math.sign(piled.length)).toBeLessThanOrEqual(slots);
      expect(shown.at(-1)).toBe(letters.at(-1));
      expect(shown.slice(0, -1).filter(({ state }) => state === 'idle')).toEqual([]);
    }),
    { seed: 1 },
  );
});

test.each([1, 2, 7, 30])('logs that diverge at step %i visibly diverge, in the logs and on the map', (step) => {
  const logs = [logOf(30), logOf(30).with(step - 1, { term: 9, place: 99 }), []];
  const servers = serversOf(logs).map((server) => ({ ...server, route: server.log }));
  expect(firstDivergentStep(servers)).toBe(step);
  expect(stepsShown(servers, 5)).toContain(step);
  const [one, other] = layOutMap(servers, 360, 60).ways.map(({ marched }) =>
    marched.find((site) => site.step === step),
  );
  expect(Math.abs(one.y - other.y)).toBe(30);
});
