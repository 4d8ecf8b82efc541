/** Hands all rooms and classes over to other hosts. A class moves together with its rooms, never in halves. */
import type { Classes } from './class/classes.ts';
import type { Rooms } from './room/rooms.ts';

/** The maximum number of steps, regardless of the number of rooms and classes. */
const STEPS = 20;

/** Subscribers of a room or class reconnect once all its decided events are durable. */
export async function handOver(rooms: Rooms, classes: Classes, pause: () => Promise<void>): Promise<void> {
  const homes = new Map<string, (() => Promise<void>)[]>();
  const note = (home: string, go: () => Promise<void>): void => {
    const others = homes.get(home) ?? [];
    others.push(go);
    homes.set(home, others);
  };
  for (const room of rooms) note(room.state.class ?? room.code, () => rooms.handOver(room));
  for (const classroom of classes) note(classroom.code, () => classes.handOver(classroom));
  const all = [...homes.values()];
  const atOnce = Math.ceil(all.length / STEPS);
  for (let done = 0; done < all.length; done += atOnce) {
    const next = all.slice(done, done + atOnce).flat();
    await Promise.all(next.map((go) => go()));
    await pause();
  }
}
