/** The memory has only so much. What leaves it loses nothing: it is read again when somebody asks for it. */
import type { Registry } from './base/registry.ts';
import type { Classroom } from './class/classroom.ts';
import { Room } from './room/room.ts';

/** About so many bytes take: an empty room or class, an army at play, an event of a room, a line of a roster. */
const BYTES = { empty: 16_000, army: 20_000, event: 300, listed: 600 };
/** Of a room's earlier games only the ids of commands are in memory. */
const IDS = 1 / 8;

function weightOf(item: Room | Classroom): number {
  if (!(item instanceof Room)) return BYTES.empty + 2 * item.size() + item.names.roster.length * BYTES.listed;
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
 * First goes what nobody has had open for longest. Then goes what the fewest have open, the largest first.
 * `isShort`: the memory is really running out. Nobody is disturbed because of an estimate alone.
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
