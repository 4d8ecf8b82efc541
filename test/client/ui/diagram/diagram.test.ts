import { cleanup, render, screen, paxos } from '../../support/render.ts';
import { afterEach, describe, expect, test } from 'vitest';
import Diagram from '../../../../client/ui/diagram/Diagram.svelte';
import { Drawing } from '../../../../client/ui/diagram/drawing.ts';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import type { JudgedEvent } from '../../../../shared/protocols/paxos/judged-event.ts';
import { drawn, exampleGame } from '../../../support/witnessed-game.ts';

const { armies, seen } = exampleGame('story-crossing');
const END = 57_000;

afterEach(cleanup);

describe('the drawing of a list that grows', () => {
  test('takes in only what is new', () => {
    const drawing = new Drawing(paxos);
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

  test('starts anew with another session', () => {
    const drawing = new Drawing(paxos);
    drawing.upTo('game-1', { armies }, seen);
    expect(drawing.upTo('game-2', { armies }, seen.slice(0, 3))).toEqual(drawn({ armies, seen }, 3));
  });
});

describe('the diagram', () => {
  test('names its lanes, and every letter has a title', () => {
    render(Diagram, { setting: { armies }, session: 'game-1', seen, now: END });
    for (const seat of ['officer 1', 'general 1', 'general 2', 'general 3', 'officer 2', 'officer 3'])
      expect(screen.getAllByText(seat).length).toBe(1);
    const titles = [...document.querySelectorAll('.letter title')].map(({ textContent }) => textContent);
    expect(titles).toHaveLength(27);
    expect(titles).toContain('officer 1 to general 3: prepare #1, captured');
  });

  test('has the events as a list beside it', () => {
    render(Diagram, { setting: { armies }, session: 'game-1', seen, now: END });
    expect(screen.getByRole('region', { name: 'Events in this diagram' }).querySelectorAll('li').length).toBe(57);
  });

  test('speaks Chinese', () => {
    language.choose('zh');
    render(Diagram, { setting: { armies }, session: 'game-1', seen, now: END });
    expect(screen.getByRole('heading', { name: '时空图' })).toBeTruthy();
    language.choose('en');
  });
});
