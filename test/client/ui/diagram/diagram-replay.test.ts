import { cleanup, fireEvent, render, screen, paxos } from '../../support/render.ts';
import { flushSync, tick } from 'svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { diagramPartOf } from '#client/ui/diagram/diagram-part.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import DiagramFilter from '#client/ui/diagram/DiagramFilter.svelte';
import ScrollingDiagram from '#client/ui/diagram/ScrollingDiagram.svelte';
import { pngScaleOf } from '#client/ui/diagram/png.ts';
import { mermaidWords, pictureWords } from '#client/ui/diagram/picture-words.ts';
import { mermaidText } from '#shared/engine/diagram/mermaid.ts';
import { svgText } from '#client/ui/diagram/svg-text.ts';
import { SVG_SYMBOLS } from '#client/ui/parts/symbols.ts';
import { pictureOf } from '#shared/engine/diagram/picture.ts';
import { wholeViewport } from '#shared/engine/diagram/viewport.ts';
import { drawn, exampleGame } from '../../../support/witnessed-game.ts';
import { exampleSession } from '../../support/replays.ts';
import { longRecord } from '../../../../tools/bench/support/long-record.ts';

const replay = { index: exampleSession('story-crossing').index, seq: 0, moment: 0 };
const long = { ...replay, index: paxos.replay.index(longRecord(1000)) };
const { armies, seen } = exampleGame('story-crossing');

afterEach(cleanup);

const all = (selector: string) => [...document.querySelectorAll(selector)];
const spot = () => {
  const [node] = all('.spot[tabindex="0"]');
  if (node === undefined) throw new Error('nothing takes the focus');
  return node as SVGElement;
};

describe('a cursor', () => {
  test('at an event dims later marks, and doesn’t highlight a time before it is chosen', () => {
    render(ScrollingDiagram, { ...replay, seq: 31 });
    flushSync();
    // The votes after the 31st event, and of those before it none is of a quorum yet.
    expect(all('.mark.later .outer')).toHaveLength(3);
    expect(all('.glow')).toHaveLength(0);
  });

  test('at a time puts a dot on each letter that is under way', () => {
    render(ScrollingDiagram, { ...replay, seq: 4, moment: 4500 });
    flushSync();
    const walking = seen.filter(({ event }) => event.at <= 4500 && event.type === 'sent').length - 1;
    expect(all('.wax')).toHaveLength(walking);
  });

  test('shades the part of the diagram after it', () => {
    const veil = () => Number(all('.veil')[0]?.getAttribute('height'));
    const { rerender } = render(ScrollingDiagram, { ...replay, seq: 4, moment: 4500 });
    flushSync();
    const early = veil();
    void rerender({ seq: 30 });
    flushSync();
    expect(veil()).toBeLessThan(early);
    expect(veil()).toBeGreaterThan(0);
  });

  test('while scrubbing shows newly visible parts in outline, and adds labels once it stops', async () => {
    const { rerender } = render(ScrollingDiagram, { ...long, seq: 1, scrubbing: true });
    await tick();
    const words = () => all('.space-time .label').length;
    const inView = words();
    expect(inView).toBeGreaterThan(0);
    await rerender({ seq: 3 });
    expect(words()).toBe(inView);
    await rerender({ seq: 900 });
    await tick();
    expect(all('.in-small')).not.toHaveLength(0);
    expect(all('.letter')).toHaveLength(0);
    await rerender({ scrubbing: false });
    expect(all('.spot[tabindex="0"]')).toHaveLength(1);
    await tick();
    expect(all('.in-small')).toHaveLength(0);
    expect(words()).toBeGreaterThan(0);
  });

  test('moves without redrawing the diagram', async () => {
    const { rerender } = render(ScrollingDiagram, { ...replay, seq: 20 });
    flushSync();
    await tick();
    const before = new Map(all('[data-key]').map((node) => [node.getAttribute('data-key'), node.innerHTML]));
    const nodes = all('[data-key]');
    await rerender({ seq: 21 });
    flushSync();
    expect(all('[data-key]')).toEqual(nodes);
    for (const node of nodes) expect(node.innerHTML).toBe(before.get(node.getAttribute('data-key')));
  });
});

test('scrolling reaches every letter of a long game, though only some are drawn at once', async () => {
  render(ScrollingDiagram, long);
  const met = new Set();
  for (let scrollTop = 0; scrollTop < parseFloat(all('.sheet')[0].style.height); scrollTop += 1000) {
    await fireEvent.scroll(all('.diagram')[0], { target: { scrollTop } });
    expect(all('.letter').length).toBeLessThan(150);
    for (const letter of all('g.letter')) met.add(letter.getAttribute('data-key'));
  }
  const { done, open } = long.index.drawing.flights;
  expect(met.size).toBe(done.length + open.size);
});

test('every letter is still drawn when there are long waits between events that share a row', () => {
  const { header, events } = exampleSession('story-crossing').record;
  const index = paxos.replay.index({ header, events: events.map((event) => ({ ...event, at: event.seq * 60_000 })) });
  render(ScrollingDiagram, { ...replay, index });
  expect(all('g.letter')).toHaveLength(27);
});

describe('letters and marks', () => {
  test('a click on one picks its event', async () => {
    const onpick = vi.fn();
    render(ScrollingDiagram, { ...replay, seq: 40, onpick });
    const title = all('.letter title').find(({ textContent }) => textContent.includes('prepare #1, captured'));
    await fireEvent.click(title?.parentElement ?? document.body);
    expect(onpick.mock.calls).toEqual([[3]]);
  });

  test('are one stop for the tab key, and the arrows go through them in the order of events', async () => {
    const onpick = vi.fn();
    render(ScrollingDiagram, { ...replay, seq: 0, onpick });
    expect(all('.spot[tabindex="0"]')).toHaveLength(1);
    spot().focus();
    const heard: (string | null)[] = [];
    for (let i = 0; i < 5; i += 1) {
      heard.push(document.activeElement?.getAttribute('aria-label') ?? null);
      await fireEvent.keyDown(document.activeElement ?? document.body, { key: 'ArrowRight' });
      await tick();
      await tick();
    }
    expect(heard).toEqual([
      'officer 1 to general 1: prepare #1',
      'officer 1 to general 2: prepare #1',
      'officer 1 to general 3: prepare #1, captured',
      'general 1 to officer 1: promise #1',
      'general 1 promises #1',
    ]);
    await fireEvent.keyDown(document.activeElement ?? document.body, { key: 'Enter' });
    expect(onpick.mock.calls).toEqual([[7]]);
  });
});

test('with future events hidden, the diagram draws nothing after the playhead', () => {
  render(ScrollingDiagram, { ...replay, seq: 7, veiled: true });
  expect(Math.max(...all('[data-seq]').map((one) => Number(one.getAttribute('data-seq'))))).toBe(7);
});

test('a filter dims the letters that don’t match, and a seat can be chosen from its list', async () => {
  render(ScrollingDiagram, { ...replay, filter: { n: 2, seat: null } });
  expect([all('g.letter:not(.pale)').length, all('g.letter').length]).toEqual([9, 27]);
  cleanup();
  render(DiagramFilter, { seats: seatsOf(armies), numbers: [1, 2, 3] });
  const seat = screen.getByRole<HTMLSelectElement>('combobox', { name: 'Seat' });
  await fireEvent.change(seat, { target: { value: 'A2' } });
  expect(seat.value).toBe('A2');
});

describe('exporting the diagram', () => {
  const state = drawn({ armies, seen });
  const picture = pictureOf(
    state,
    { moment: state.at, viewport: wholeViewport(state.time), turned: false },
    pictureWords(diagramPartOf(paxos)),
  );
  const caption = { title: 'Story', words: 'Two officers', lang: 'en' };

  test('the SVG is self-contained', () => {
    document.body.insertAdjacentHTML('beforeend', SVG_SYMBOLS);
    const svg = svgText(diagramPartOf(paxos), picture, caption);
    const parsed = new DOMParser().parseFromString(svg, 'image/svg+xml');
    expect(parsed.querySelector('title')?.textContent).toBe('Story');
    expect(svg).toContain('xmlns="http://www.w3.org/2000/svg"');
    expect(svg).not.toMatch(/var\(|svelte-|<!--|https?:\/\/(?!www\.w3\.org)/);
    for (const [, symbol = ''] of svg.matchAll(/href="#([\w-]+)"/g)) expect(svg).toContain(`id="${symbol}"`);
    expect(svg.match(/class="letter /g)).toHaveLength(27);
  });

  test('players’ names are escaped in the SVG, and can’t inject anything into a Mermaid file', () => {
    const name = '</title><script>;%%{init}%%';
    const part = diagramPartOf(
      paxos,
      new Map([
        ['A2', name],
        ['A3', '🙂'],
      ]),
    );
    const parsed = new DOMParser().parseFromString(svgText(part, picture, caption), 'image/svg+xml');
    expect(parsed.querySelector('script')).toBeNull();
    expect(parsed.documentElement.textContent).toContain(name);
    const mermaid = mermaidText(state, mermaidWords(part));
    expect(mermaid).toContain('participant A3 as A3');
    expect(mermaid).not.toMatch(/<|%/);
  });

  test('has the light theme’s colours', () => {
    expect(svgText(diagramPartOf(paxos), picture, caption)).toContain('.a1{color:#145ba5}');
  });

  test('an image is rendered at twice the size, unless that exceeds browsers’ canvas limits', () => {
    expect(pngScaleOf({ width: 1000, height: 500 })).toBe(2);
    expect(40_000 * pngScaleOf({ width: 40_000, height: 500 })).toBeLessThanOrEqual(16_000);
  });
});
