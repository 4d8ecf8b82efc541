/** The memory has only so much. What leaves it loses nothing: it is read again when somebody asks for it. */
import type { Registry } from './base/registry.ts';
import type { Classroom } from './class/classroom.ts';
import { Room } from './room/room.ts';

/** About so many bytes take: an empty room or class, a character of its logs, an army at play, a line of a roster. */
const BYTES = { empty: 16_000, character: 3, army: 16_000, listed: 600 };

function weightOf(item: Room | Classroom): number {
  const own = item instanceof Room ? (item.game?.header.armies ?? 0) * BYTES.army : item.roster.length * BYTES.listed;
  return BYTES.empty + item.size() * BYTES.character + own;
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

/** First goes what nobody has had open for longest. Then goes what the fewest have open, the largest first. */
export function shed(rooms: Registry<Room>, classes: Registry<Classroom>, bytes: number): void {
  const all = [...loadOf(rooms), ...loadOf(classes)];
  let over = all.reduce((sum, { weight }) => sum + weight, -bytes);
  if (over <= 0) return;
  for (const { weight, letGo } of all.sort((a, b) => a.tabs - b.tabs || b.idle - a.idle || b.weight - a.weight)) {
    if (over <= 0) return;
    over -= weight;
    void letGo();
  }
}
