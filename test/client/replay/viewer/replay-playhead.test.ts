import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Playhead } from '#client/replay/viewer/playhead.svelte.ts';
import { fakeMotion } from '../../support/stand-ins.ts';

const motion = fakeMotion();

/** Three at one moment, and a long wait before the last. */
const EVENTS = [
  { seq: 1, at: 1000 },
  { seq: 2, at: 2000 },
  { seq: 3, at: 2000 },
  { seq: 4, at: 2000 },
  { seq: 5, at: 60_000 },
];

/** The page is drawn when the test says so. */
let frames: ((now: number) => void)[] = [];
let clock = 0;

function pass(milliseconds: number): void {
  clock += milliseconds;
  const due = frames;
  frames = [];
  for (const frame of due) frame(clock);
}

beforeEach(() => {
  frames = [];
  clock = 5000;
  vi.stubGlobal('requestAnimationFrame', (frame: (now: number) => void) => frames.push(frame));
  vi.stubGlobal('cancelAnimationFrame', () => {
    frames = [];
  });
  vi.spyOn(performance, 'now').mockImplementation(() => clock);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const stands = ({ seq, moment, playing }: Playhead) => ({ seq, moment, playing });

describe('the playhead', () => {
  test('follows a dragged slider once per frame, and its keys at once', () => {
    const head = new Playhead(EVENTS);
    const seek = vi.spyOn(head, 'seek');
    head.dragged = true;
    for (const seq of [1, 2, 4]) head.slide(seq);
    head.dragged = false;
    pass(16);
    expect(seek.mock.calls).toEqual([[4]]);
    head.slide(5);
    expect(head.seq).toBe(5);
  });

  test('seeks to just after an event, or to a time between two events', () => {
    const head = new Playhead(EVENTS);
    head.seek(3);
    expect(stands(head)).toEqual({ seq: 3, moment: 2000, playing: false });
    head.seek(1, 1500);
    expect(stands(head)).toEqual({ seq: 1, moment: 1500, playing: false });
  });

  test('clamps a position beyond either end', () => {
    const head = new Playhead(EVENTS);
    head.seek(99);
    expect(head.seq).toBe(5);
    head.seek(-3);
    expect(stands(head)).toEqual({ seq: 0, moment: 0, playing: false });
  });

  test('steps only between the given stops, and stays at the last one', () => {
    const head = new Playhead(EVENTS);
    head.step([2, 4], 1);
    expect(head.seq).toBe(2);
    head.step([2, 4], 1);
    head.step([2, 4], 1);
    expect(head.seq).toBe(4);
    head.step([2, 4], -1);
    expect(head.seq).toBe(2);
  });

  test('plays to each turning point, however far it is, and leaves time to read it', () => {
    const head = new Playhead(EVENTS);
    head.play([2]);
    pass(1801);
    expect(stands(head)).toEqual({ seq: 2, moment: 2000, playing: true });
    pass(3000);
    pass(300);
    expect(head.seq).toBe(2);
    pass(1801);
    expect(stands(head)).toEqual({ seq: 5, moment: 60_000, playing: false });
  });

  test('plays a short gap in game time, at the chosen speed', () => {
    const head = new Playhead(EVENTS);
    head.play([1]);
    pass(500);
    expect(stands(head)).toEqual({ seq: 0, moment: 500, playing: true });
    head.speed = 2;
    pass(200);
    expect(stands(head)).toEqual({ seq: 0, moment: 900, playing: true });
  });

  test('skips most of a long idle gap, and stops at the end', () => {
    const head = new Playhead(EVENTS);
    head.seek(4);
    head.play([1]);
    pass(16);
    expect(head.moment).toBe(52_000);
    pass(1000);
    expect(stands(head)).toEqual({ seq: 5, moment: 60_000, playing: false });
    expect(frames).toEqual([]);
  });

  test('restarts when it is played from the end, and stays put when it is paused', () => {
    const head = new Playhead(EVENTS);
    head.seek(5);
    head.play([1]);
    expect(stands(head)).toEqual({ seq: 0, moment: 0, playing: true });
    pass(300);
    head.pause();
    pass(300);
    expect(stands(head)).toEqual({ seq: 0, moment: 300, playing: false });
  });

  test('with reduced motion, jumps from event to event at the same pace', () => {
    motion.isReduced = true;
    const head = new Playhead(EVENTS);
    head.play([1]);
    pass(600);
    expect(stands(head)).toEqual({ seq: 0, moment: 0, playing: true });
    pass(600);
    expect(stands(head)).toEqual({ seq: 1, moment: 1000, playing: true });
  });

  test('limits its speed to between 0.5× and 16×', () => {
    const head = new Playhead(EVENTS);
    head.changeSpeed(-1);
    head.changeSpeed(-1);
    expect(head.speed).toBe(0.5);
    for (let i = 0; i < 9; i += 1) head.changeSpeed(1);
    expect(head.speed).toBe(16);
  });
});
