/**
 * Takes the events of a game up to a moment as the beginning of a new game. Pauses, dawn and seats are left out,
 * because they belong to the new room. So are a scene's raids, because nothing would end them. Every letter under way
 * gets a messenger.
 */
import { letterSentBy, type GameEvent, type UnstampedEvent } from '../game/events.ts';
import { messengerKey } from '../game/state.ts';
import type { Seat } from '../game/seats.ts';
import { staysInCamp, type Messenger, type NetworkSettings } from '../game/network.ts';
import type { Letter } from '../game/message-log.ts';
import { RAID_MS } from '../game/commands.ts';

/** `events` are those of the record up to the moment. `seats` are the events that seat the players of the new room. */
export function forkedEvents(
  events: readonly GameEvent[],
  valley: NetworkSettings,
  seats: readonly UnstampedEvent[],
): readonly GameEvent[] {
  const letters = new Map<string, Letter>();
  const landed = new Set<string>();
  const walking = new Map<string, Messenger>();
  const raided = new Set<Seat>();
  const kept: GameEvent[] = [];
  for (const event of events) {
    const sent = letterSentBy(event);
    if (sent !== null) letters.set(sent.id, sent);
    switch (event.type) {
      case 'departed':
      case 'diverted': {
        const known = event.type === 'departed' ? letters.has(event.letter) : walking.has(messengerKey(event));
        if (!known) continue;
        walking.set(messengerKey(event), event);
        break;
      }
      case 'delivered':
      case 'captured':
        landed.add(event.letter);
        walking.delete(messengerKey(event));
        break;
      case 'crashed':
        if (event.due === undefined) continue;
        raided.add(event.seat);
        kept.push({ ...event, due: Math.min(event.due, event.at + RAID_MS) });
        continue;
      case 'recovered':
        if (!raided.delete(event.seat)) continue;
        break;
      case 'paused':
      case 'resumed':
      case 'dawn':
      case 'seated':
      case 'ended':
        continue;
      default:
        break;
    }
    kept.push(event);
  }
  const at = kept.at(-1)?.at ?? 0;
  const added: readonly UnstampedEvent[] = [...underWay(letters, landed, walking, valley, at), ...seats];
  return [...kept, ...added.map((event) => ({ seq: 0, at, ...event }))].map((event, i) => ({
    ...event,
    seq: i + 1,
  }));
}

/** Releases messengers that were held by hand. Adds a messenger for each letter under way that has none. */
function underWay(
  letters: ReadonlyMap<string, Letter>,
  landed: ReadonlySet<string>,
  walking: ReadonlyMap<string, Messenger>,
  valley: NetworkSettings,
  at: number,
): readonly UnstampedEvent[] {
  const due = at + Math.round((valley.walk[0] + valley.walk[1]) / 2);
  const carried = new Set([...walking.values()].map(({ letter }) => letter));
  const held = [...walking.values()].filter((messenger) => messenger.due === null && messenger.until === null);
  const lost = [...letters.values()].filter(({ id }) => !landed.has(id) && !carried.has(id));
  return [
    ...held.map(({ letter, copy, fate }): UnstampedEvent => ({
      type: 'diverted',
      letter,
      copy,
      due,
      fate,
      until: null,
    })),
    ...lost.map((letter): UnstampedEvent => ({
      type: 'departed',
      letter: letter.id,
      copy: 1,
      due: staysInCamp(valley, letter) ? at : due,
      fate: 'arrive',
      until: null,
    })),
  ];
}
