/** The pause between two games: whether the next follows by itself, and who is ready for it. */
import { isBattle, modeOf } from '../../game/mode.ts';
import type { Member, Reaction } from '../events.ts';
import type { RoomPart } from './base.ts';
import type { RoomWithBattles } from './battles.ts';

export interface RoomWithIntermission extends RoomWithBattles {
  /** True between a campaign's night or a battle of a series and the next, which starts after a countdown. */
  readonly intermission: boolean;
  readonly ready: readonly Member[];
  /** The host is ready to play the last night again. */
  readonly again?: true | undefined;
  /** Each member's latest reaction to the last night. */
  readonly reactions: ReadonlyMap<Member, Reaction>;
}

export const intermissionPart: RoomPart<RoomWithIntermission> = {
  over: ({ settings, series }) => ({ intermission: modeOf(settings) === 'campaign' || series !== undefined }),
  readied(room, event) {
    const others = room.ready.filter((member) => member !== event.member);
    const again = event.member === room.host ? event.again : room.again;
    return { again, ready: event.on ? [...others, event.member] : others };
  },
  reacted: ({ reactions }, event) => ({ reactions: new Map(reactions).set(event.member, event.with) }),
  left: ({ ready }, event) => ({ ready: ready.filter((member) => member !== event.member) }),
  'took-over': () => ({ again: undefined }),
  settled(room, { settings, continues }) {
    if (continues) return {};
    // Friends say that they are ready before their host chooses the next battle or scene.
    const ready = awaitsHost(room) && isBattle(settings) ? room.ready : [];
    return { intermission: false, ready, again: undefined };
  },
  begun: () => ({ intermission: false, ready: [], reactions: new Map() }),
};

/** A game among friends is over, and no other follows until their host starts one. */
export function awaitsHost({ class: ofClass, phase, intermission }: RoomWithIntermission): boolean {
  return ofClass === null && phase === 'over' && !intermission;
}
