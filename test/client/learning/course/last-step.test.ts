/** The last step of Paxos's track: who still has to take it, and under which rules it runs. */
import { readFileSync } from 'node:fs';
import { cleanup, render, screen } from '../../support/render.ts';
import { afterEach, describe, expect, test } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { Workbench } from '#client/learning/workshop/bench.svelte.ts';
import OneSeat from '#client/protocols/paxos/course/OneSeat.svelte';
import { kit, WORKSHOP_TASKS } from '#client/protocols/paxos/workshop/kit.ts';
import Workshop from '#client/protocols/paxos/workshop/PaxosWorkshop.svelte';
import { FIRST_TRACK, isStillRequired } from '#shared/learning/course/course.ts';
import { TEXTBOOK } from '#shared/protocols/paxos/puzzles/design.ts';
import { tap } from '../../support/desk.ts';

afterEach(() => {
  cleanup();
  progress.clear();
  localStorage.clear();
  sessionStorage.clear();
});

describe('the steps that are left after the workshop', () => {
  const stepsLeft = () =>
    FIRST_TRACK.items.filter((item) => isStillRequired(item, (id) => progress.isDone(id))).map(({ id }) => id);

  function exportAndImport(): void {
    const file = progress.text();
    progress.clear();
    progress.add(file);
  }

  test('are none for a student who won it in release 0.9.0, even after another win, an export and an import', () => {
    progress.add(readFileSync('test/compat/releases/86fd6c2f/progress-file.json', 'utf8'));
    expect([stepsLeft(), progress.isDone('one-seat')]).toEqual([[], false]);
    progress.finish('workshop');
    exportAndImport();
    expect(stepsLeft()).toEqual([]);
  });

  test('are none for a student who finished the track in release 0.10.0', () => {
    progress.add(readFileSync('test/compat/releases/86fd6c2f/progress-file.json', 'utf8'));
    progress.add(JSON.stringify({ ...progress.kept, items: { 'one-seat-due': {}, 'one-seat': {} } }));
    expect([stepsLeft(), progress.isDone('one-seat-due'), progress.isDone('argument')]).toEqual([[], true, false]);
  });

  test('include the steps before it that a student has skipped', () => {
    const skipped = ['argument', 'one-round'];
    for (const { id, core } of FIRST_TRACK.items) if (core && !skipped.includes(id)) progress.finish(id);
    expect(stepsLeft()).toEqual(skipped);
  });

  test('are the last seat for a student who wins it now, also after an export and an import', () => {
    for (const { id, core } of FIRST_TRACK.items) if (core && id !== 'one-seat') progress.finish(id);
    expect(stepsLeft()).toEqual(['one-seat']);
    exportAndImport();
    expect(stepsLeft()).toEqual(['one-seat']);
    progress.finish('one-seat');
    expect(stepsLeft()).toEqual([]);
  });
});

test('the last seat ends on what each replica really holds', async () => {
  render(OneSeat);
  async function play(ids: string): Promise<void> {
    for (const id of ids.split(' ')) await tap(document.querySelector(`[data-move=${id}]`));
  }
  await play('d11 d12 d11 d12 d22 d23 d22 d23');
  await tap('Can you stall it?');
  await play('d21 d22 d11 s10 d11 d12 d21 lead2 s20 d21 d22 d21 d22');
  expect(screen.getByRole('heading', { name: 'You saved the seat' })).toBeTruthy();
  const holdsBob = (seat) => document.querySelector(`[data-seat=${seat}]`).textContent.includes('Bob');
  expect(['A1', 'A2', 'A3'].map(holdsBob)).toEqual([true, true, false]);
});

describe('the rules of the last seat', () => {
  /** Under this design, a replica refuses an accept whose prepare it hasn't seen. */
  function designStrictly() {
    const bench = new Workbench(kit, 'workshop', WORKSHOP_TASKS.workshop, false);
    for (const line of bench.blanks) bench.write(line, { ...TEXTBOOK, accept: 'exactly' }[line]);
    return bench;
  }

  function winWorkshop(): void {
    designStrictly().win();
    progress.finish('workshop');
    render(Workshop, { id: 'workshop' });
  }

  async function answerToUnpreparedAccept(): Promise<string> {
    cleanup();
    render(OneSeat);
    for (const id of ['d11', 'd12', 'd13']) await tap(document.querySelector(`[data-move=${id}]`));
    return document.querySelector('.line').textContent;
  }

  test('are the design that won the workshop', async () => {
    winWorkshop();
    expect(await answerToUnpreparedAccept()).toBe('Replica 3 refuses #1.');
  });

  test('remain that design after the student starts the workshop over', async () => {
    winWorkshop();
    await tap(screen.getByRole('button', { name: 'Your plan' }));
    await tap(screen.getByRole('button', { name: 'Start over' }));
    await tap(screen.getByRole('button', { name: 'Erase your plan?' }));
    expect(await answerToUnpreparedAccept()).toBe('Replica 3 refuses #1.');
  });

  test('are the textbook’s while the student’s design hasn’t won', async () => {
    designStrictly();
    render(Workshop, { id: 'workshop' });
    expect(await answerToUnpreparedAccept()).toBe('Replica 3 accepts #1.');
  });
});
