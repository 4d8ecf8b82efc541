/** Evicts rooms and classes to limit memory use. Nothing is lost: they are loaded again on request. */
import type { Registry } from './base/registry.ts';
import type { Classroom } from './class/classroom.ts';
import { Room } from './room/room.ts';

/** Estimated bytes for an empty room or class, an army in a game, a room event, and a roster line. */
const BYTES = { empty: 16_000, army: 20_000, event: 300, listed: 600 };
/** Of a room's earlier games only the ids of commands are in memory. */
const IDS = 1 / 8;

function weightOf(item: Room | Classroom): number {
  // A class holds its snapshot both as text and as state.
  if (!(item instanceof Room)) return BYTES.empty + 4 * item.size() + item.names.roster.length * BYTES.listed;
  const events = item.held().reduce((sum, { length }) => sum + length, 0);
  return BYTES.empty + (item.game?.header.armies ?? 0) * BYTES.army + events * BYTES.event + item.size() * IDS;
}

function loadOf<Item extends Room | Classroom>(registry: Registry<Item>) {
  return [...registry]
    .filter(({ gone }) => !gone)
    .map((item) => ({
      weight: weightOf(item),
      tabs: item.presence.tabs,
      idle: item.idleFor(),
      letGo: () => registry.handOver(item),
    }));
}

/**
 * Evicts the longest idle items first. Then evicts those with the fewest subscribers, the largest first. `isShort`
 * means that memory is really running out. An estimate alone never evicts an item with subscribers.
 */
export function evictFromMemory(
  rooms: Registry<Room>,
  classes: Registry<Classroom>,
  bytes: number,
  isShort: boolean,
): void {
  const all = [...loadOf(rooms), ...loadOf(classes)];
  let over = all.reduce((sum, { weight }) => sum + weight, -bytes);
  if (over <= 0) return;
  for (const { weight, tabs, letGo } of all.sort((a, b) => a.tabs - b.tabs || b.idle - a.idle || b.weight - a.weight)) {
    if (over <= 0 || (tabs > 0 && !isShort)) return;
    over -= weight;
    void letGo();
  }
}
