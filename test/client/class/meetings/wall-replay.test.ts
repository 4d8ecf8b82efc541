import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { flushSync } from 'svelte';
import { afterEach, expect, test } from 'vitest';
import WallReplay from '#client/class/meetings/projector/WallReplay.svelte';
import { DebriefFollower, firstDebriefCursor } from '#client/platform/net/debrief-follow.svelte.ts';
import type { DebriefPosition } from '#shared/wire/debrief.ts';
import { settled } from '../../support/fake-socket.ts';
import { caption, exampleSession } from '../../support/replays.ts';
import { fakeJudge } from '../../support/stand-ins.ts';
import LeadDebrief from '#client/pages/LeadDebrief.svelte';

fakeJudge('at once');

afterEach(cleanup);

test('the projector doesn’t reveal a player’s move before the replay reaches it', async () => {
  const session = exampleSession('break-o3');
  const debrief = new DebriefFollower(() => new Promise(() => undefined));
  const stand = async (seq: number) => {
    debrief.take({
      room: null,
      cursor: firstDebriefCursor(session.record.header.id, { seq, at: session.record.events[seq - 1]?.at ?? 0 }),
    });
    flushSync();
    await settled();
    flushSync();
    return caption();
  };
  render(WallReplay, { debrief, session, name: 'Room 1' });
  const before = await stand(22);
  expect(before).toContain('reaches officer 2');
  expect(document.body.textContent).not.toMatch(/07:00|O3/);
  expect(await stand(23)).toContain('Officer 2 proposed 07:00, although a promise reported #1\u00a006:00.');
  expect(document.body.textContent).toContain('O3');
  // Seats have the names that players know.
  expect(document.body.textContent).not.toMatch(/\b[PA]\d\b/);
});

test('a clicker steps through the debrief on the projector, and leaves it only at the game’s end', async () => {
  const session = exampleSession('break-o3');
  const sent: unknown[] = [];
  const debrief = new DebriefFollower((_name, request) => new Promise(() => sent.push(request)));
  debrief.take({ room: null, cursor: firstDebriefCursor(session.record.header.id, { seq: 22, at: 0 }) });
  // The game is still being opened.
  expect(debrief.goesOn).toBe(true);
  render(WallReplay, { debrief, session, name: 'Room 1' });
  await settled();
  flushSync();
  debrief.step(1);
  expect(sent).toMatchObject([{ cursor: { seq: 23 } }]);
  expect(debrief.goesOn).toBe(true);
  debrief.take({ room: null, cursor: firstDebriefCursor(session.record.header.id, session.record.events.at(-1)) });
  expect(debrief.goesOn).toBe(false);
});

test('the dashboard’s replay follows a debrief led from the projector, and takes control when its button is pressed', async () => {
  const { record, text } = exampleSession('break-o3');
  const session = record.header.id;
  const debrief = new DebriefFollower((_name, _request, take) => {
    const reply = { ok: true, text, follow: 0, wander: 0 };
    take?.(reply);
    return Promise.resolve(reply);
  });
  debrief.entered(firstDebriefCursor(session));
  render(LeadDebrief, { debrief, session, name: 'Room 1', onleave: () => undefined });
  await screen.findByText(/^Move 0 of/);
  debrief.take({ room: null, cursor: firstDebriefCursor(session, record.events.at(-1)) });
  await screen.findByText(/^Move (\d+) of \1$/);
  expect(debrief.leading).toBe(false);
  await fireEvent.click(screen.getByRole('button', { name: 'Previous move' }));
  expect(debrief.leading).toBe(true);
});

test('only the debrief’s last position shows “End of the game”', async () => {
  const session = exampleSession('story-sequential');
  const debrief = new DebriefFollower(() => new Promise(() => undefined));
  const stand = async (place?: DebriefPosition) => {
    debrief.take({ room: null, cursor: firstDebriefCursor(session.record.header.id, place) });
    await settled();
    flushSync();
    return document.body.textContent;
  };
  render(WallReplay, { debrief, session, name: 'Room 1' });
  await stand();
  const pictures: string[] = [];
  for (const place of debrief.halts?.positions ?? []) pictures.push(await stand(place));
  expect(pictures.filter((one) => one.includes('End of the game'))).toEqual(pictures.slice(-1));
});
