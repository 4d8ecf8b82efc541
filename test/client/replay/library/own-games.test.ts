/** What this browser played stays here when it is over, and nothing of what others did. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import type { OwnMemberView } from '#shared/wire/room-view.ts';
import type { LogFrame, VerdictFrame } from '#shared/wire/wire.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { library } from '#client/replay/library/library.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { OFFERED_PROTOCOLS } from '../../support/render.ts';
import { roomView } from '../../support/rooms.ts';

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
const SENT: PlayerEvent = { at: 1, type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } };
const ENDED: PlayerEvent = { at: 2, type: 'ended' };

let line = new FakeLine();
let model: RoomModel;

beforeEach(async () => {
  for (const { id } of await library.list()) await library.remove(id);
  line = new FakeLine();
  model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), PLACE);
  line.open();
  await settled();
});
afterEach(() => {
  model.close();
});

async function enter(role: OwnMemberView['role'], ...events: readonly PlayerEvent[]): Promise<void> {
  const seat = role === 'player' || role === 'partner' ? 'P1' : null;
  const room = roomView({ seat, role, rest: { class: 'CLASS1' } });
  const log: LogFrame = { session: 'g1', from: 0, events };
  line.take('enter').answer({ ok: true, room, log, verdict: null });
  await line.flush();
}

function verdict(): VerdictFrame {
  const judged = judge(
    PROTOCOLS,
    readRecord(`{"format":"three-armies.record/1","id":"g1"}\n{"seq":1,"at":2,"type":"ended"}\n`),
  );
  if (!judged.ok) throw new Error(judged.flaw.code);
  return { session: 'g1', verdict: judged.verdict, extent: judged.extent };
}

test('a player’s own log is kept when the game is over, and then its verdict', async () => {
  await enter('player', SENT);
  expect(await library.list()).toEqual([]);
  line.send('log', { session: 'g1', from: 1, events: [ENDED] });
  await line.flush();
  await vi.waitUntil(() => model.ownSession);
  const kept = await library.find('g1.P1');
  expect(kept?.body).toMatchObject({ kind: 'own', log: { seat: 'P1', events: [SENT, ENDED] }, verdict: null });
  expect(kept?.card).toMatchObject({ origin: 'class', name: 'K7Q4MX', seat: 'P1', ended: true, quadrant: null });
  line.send('verdict', verdict());
  await line.flush();
  await expect.poll(async () => (await library.find('g1.P1'))?.card.quadrant).toBe('stuck');
  expect(model.ownSession).toBe('g1.P1');
});

test('a player who returns to a finished game still gets their own log saved', async () => {
  await enter('player', SENT, ENDED);
  await expect.poll(() => model.ownSession).toBe('g1.P1');
});

test.each(['partner', 'spectator', 'red', 'instructor'] as const)('no log is saved for a %s', async (role) => {
  await enter(role, ENDED);
  line.send('verdict', verdict());
  await line.flush();
  await settled();
  expect(await library.list()).toEqual([]);
  expect(model.ownSession).toBeNull();
});
