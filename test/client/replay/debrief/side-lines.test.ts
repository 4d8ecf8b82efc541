/** What a presenter's page sends of its screen, and what the projector and a follower make of it. */
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { randomBytes } from 'node:crypto';
import { flushSync } from 'svelte';
import { afterEach, expect, test } from 'vitest';
import WallReplay from '#client/class/meetings/projector/WallReplay.svelte';
import { DebriefFollower, firstDebriefCursor } from '#client/platform/net/debrief-follow.svelte.ts';
import FollowReplay from '#client/replay/debrief/FollowReplay.svelte';
import LeadReplay from '#client/replay/debrief/LeadReplay.svelte';
import { packFragment } from '#client/replay/library/packing.ts';
import { savedLines, saveLines } from '#client/replay/library/saved-lines.ts';
import type { DebriefCursor } from '#shared/wire/debrief.ts';
import { exampleSession, gameOf } from '../../support/replays.ts';

const session = exampleSession('story-stubborn');
const AT_MISTAKE = firstDebriefCursor(session.record.header.id, { seq: 48, at: session.record.events[47].at });
const QUESTION = /^What if officer 1 had proposed/;

afterEach(() => {
  cleanup();
  localStorage.clear();
});

/** Opens a page of the debrief, which receives whatever any of `audience` sends, at once. */
function join(audience: DebriefFollower[], Page, cursor: DebriefCursor) {
  const debrief = new DebriefFollower(() => new Promise(() => undefined));
  debrief.move = (moved) => audience.forEach((one) => one.take({ room: null, cursor: moved }));
  // Stands in for the echo, by which a page knows that it no longer leads.
  debrief.take = (frame) => (debrief.cursor = frame.cursor);
  debrief.begin = (moved) => {
    for (const one of audience) one.leading = one === debrief;
    debrief.move(moved);
  };
  debrief.entered(cursor);
  audience.push(debrief);
  const { container } = render(Page, { debrief, session, name: 'Room 1', isNameless: false, onsay() {}, onleave() {} });
  const page = within(container);
  return {
    debrief,
    container,
    page,
    caption: () => container.querySelector('.caption .words').textContent,
    press: async (name: string | RegExp) => fireEvent.click(await page.findByRole('button', { name })),
  };
}

async function askWhatIf() {
  const audience: DebriefFollower[] = [];
  const [lead, wall, follower] = [LeadReplay, WallReplay, FollowReplay].map((Page) => join(audience, Page, AT_MISTAKE));
  const played = lead.caption();
  await lead.press(QUESTION);
  return { audience, lead, wall, follower, played };
}

test('the projector and a follower show the presenter’s side line with its answer, step by step, and leave it too', async () => {
  const { lead, wall, follower, played } = await askWhatIf();
  expect(lead.caption()).not.toBe(played);
  for (const { page, container } of [wall, follower]) {
    page.getByRole('heading', { name: QUESTION });
    expect(container.textContent).toContain('Consensus reached: 07:00.');
    expect(container.textContent).not.toMatch(/Agreement broken|Back to the game as played|Delete/);
  }
  for (const name of ['Next move', 'Last move', 'Previous move', 'Back to the game as played']) {
    await lead.press(name);
    expect([wall.caption(), follower.caption()]).toEqual([lead.caption(), lead.caption()]);
  }
  expect(wall.caption()).toBe(played);
  expect(screen.queryByRole('heading', { name: QUESTION })).toBeNull();
  follower.page.getByText('You’re following along.');
});

test('a presenter who hides what comes next hides a side line’s answer from the others too', async () => {
  const { lead, wall, follower } = await askWhatIf();
  await fireEvent.click(lead.page.getByLabelText('Hide what comes next'));
  for (const { container } of [wall, follower]) expect(container.textContent).not.toContain('Consensus reached');
});

test('the others take the presenter’s picture and viewpoint within a side line', async () => {
  const { lead, wall, follower } = await askWhatIf();
  const pictures = ({ container }) => ['.board', '.diagram, .chart'].map((one) => !!container.querySelector(one));
  expect([wall, follower].map(pictures).flat()).toEqual([true, false, true, false]);
  await lead.press('Diagram');
  expect([wall, follower].map(pictures).flat()).toEqual([false, true, false, true]);
  const { debrief } = wall;
  debrief.begin({ ...debrief.cursor, eyes: 'P1' });
  flushSync();
  wall.page.getByRole('heading', { name: 'Room 1, as officer 1 saw it' });
  wall.page.getByRole('heading', { name: QUESTION });
  expect([wall.caption(), follower.caption()]).toEqual([lead.caption(), lead.caption()]);
});

test('a follower can explore the presenter’s side line alone, and return to it from the game as played', async () => {
  const { lead, follower, played } = await askWhatIf();
  await follower.press('Next move');
  follower.page.getByText('The others are looking at a side line.');
  await follower.press('Back to the game as played');
  expect(follower.caption()).toBe(played);
  await follower.press(/Rejoin the group/);
  expect(follower.caption()).toBe(lead.caption());
  follower.page.getByText('You’re following along.');
});

test('a page that opens during a side line shows it, and doesn’t save it', async () => {
  const { lead } = await askWhatIf();
  const { cursor } = lead.debrief;
  const caption = lead.caption();
  await expect.poll(() => savedLines('story-stubborn 3')).not.toBe('');
  cleanup();
  localStorage.clear();
  for (const Page of [LeadReplay, WallReplay, FollowReplay]) expect(join([], Page, cursor).caption()).toBe(caption);
  expect(savedLines('story-stubborn 3')).toBe('');
});

test('the projector’s clicker steps through a side line, and then returns to the game as played', async () => {
  const { lead, wall, played } = await askWhatIf();
  const seen = new Set<string>();
  for (let presses = 0; presses < 20 && wall.debrief.cursor.line; presses += 1) {
    expect(wall.debrief.goesOn).toBe(true);
    wall.debrief.step(1);
    flushSync();
    expect(lead.caption()).toBe(wall.caption());
    seen.add(wall.caption());
  }
  expect([...seen].join()).toContain('Consensus reached');
  expect(wall.caption()).toBe(played);
});

test('the presenter is told of a side line that is too long to send, and the others keep the game as played', async () => {
  const line = gameOf(session).correctionOf(48);
  const events = line.events.with(0, { ...line.events[0], note: randomBytes(20_000).toString('hex') });
  saveLines('story-stubborn 3', packFragment([{ ...line, events }]));
  const audience: DebriefFollower[] = [];
  const [lead, wall] = [LeadReplay, WallReplay].map((Page) => join(audience, Page, AT_MISTAKE));
  await lead.press(/^What if officer 1 had proposed.*Consensus reached/);
  expect(lead.page.getByRole('alert').textContent).toContain('too long to send');
  expect(wall.caption()).toMatch(/^Officer 1 proposed 06:00/);
});

test.each([
  ['can’t be unpacked', '1abc'],
  ['is no side line', packFragment(null)],
  ['has events that aren’t valid', packFragment({ from: 3, events: [null, { type: 'sent' }] })],
])('a side line that %s leaves the game as played on screen', (_, packed) => {
  for (const Page of [WallReplay, FollowReplay]) {
    const { caption } = join([], Page, { ...AT_MISTAKE, line: { packed, seq: 4, at: 0 } });
    expect(caption()).toMatch(/^Officer 1 proposed 06:00/);
  }
});
