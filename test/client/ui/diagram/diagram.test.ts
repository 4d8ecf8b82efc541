import { cleanup, fireEvent, render, paxos } from '../../support/render.ts';
import { afterEach, describe, expect, test } from 'vitest';
import ScrollingDiagram from '#client/ui/diagram/ScrollingDiagram.svelte';
import { LiveDiagram } from '#client/ui/diagram/drawing.ts';
import type { JudgedEvent } from '#shared/protocols/paxos/judged-event.ts';
import { drawn, exampleGame } from '../../../support/witnessed-game.ts';

const { armies, seen } = exampleGame('story-crossing');

afterEach(cleanup);

describe('drawing a growing list of events', () => {
  test('reads each event only once', () => {
    const drawing = new LiveDiagram(paxos);
    const growing: JudgedEvent[] = [];
    let reads = 0;
    const counted = new Proxy(growing, {
      get: (list, key, receiver): unknown => {
        if (typeof key === 'string' && /^\d+$/.test(key)) reads += 1;
        return Reflect.get(list, key, receiver);
      },
    });
    for (const each of seen) {
      growing.push(each);
      drawing.upTo('game-1', { armies }, counted);
    }
    expect(reads).toBe(seen.length);
    expect(drawing.upTo('game-1', { armies }, counted)).toEqual(drawn({ armies, seen }));
  });

  test('starts from scratch when it is given a different game', () => {
    const drawing = new LiveDiagram(paxos);
    drawing.upTo('game-1', { armies }, seen);
    expect(drawing.upTo('game-2', { armies }, seen.slice(0, 3))).toEqual(drawn({ armies, seen }, 3));
  });
});

describe('the diagram of a running game', () => {
  const after = (count: number) => ({
    index: { header: { armies }, seen: seen.slice(0, count), drawing: drawn({ armies, seen }, count) },
  });

  test('grows with the game, and has no cursor', async () => {
    const { rerender } = render(ScrollingDiagram, after(0));
    await rerender(after(seen.length));
    const titles = [...document.querySelectorAll('.letter title')].map(({ textContent }) => textContent);
    expect(titles).toHaveLength(27);
    expect(titles).toContain('officer 1 to general 3: prepare #1, captured');
    expect(document.querySelector('.cursor, .later')).toBeNull();
  });

  test('follows the end, except while the reader has scrolled back', async () => {
    const { rerender } = render(ScrollingDiagram, after(20));
    const box = document.querySelector('figure');
    Object.defineProperty(box, 'scrollHeight', { value: 500 });
    const first = box.scrollTop;
    await rerender(after(30));
    expect(box.scrollTop).toBeGreaterThan(first);
    await fireEvent.scroll(box, { target: { scrollTop: 10 } });
    await rerender(after(40));
    expect(box.scrollTop).toBe(10);
    await fireEvent.scroll(box, { target: { scrollTop: 500 } });
    await rerender(after(seen.length));
    expect(box.scrollTop).toBeGreaterThan(500);
  });
});
