/** Keeps a card for each room of a class up to date. */
import { untrack } from 'svelte';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import type { ClassModel } from '../../class/class-model.svelte.ts';
import type { RoomModel } from '../../play/room-model.svelte.ts';
import { playerAt } from '../seats/seat-commands.ts';
import { RoomCardModel } from './room-card-model.svelte.ts';

const LOOK_MS = 500;

/** A card lasts as long as its room, so a change of tab loses neither what it has read nor the reminders sent. */
const CARDS = new WeakMap<RoomModel, RoomCardModel>();

export class BoardView {
  /** In the order of the rooms' numbers. */
  cards = $state.raw<readonly RoomCardModel[]>([]);

  /** Polls all rooms while the calling component is mounted. */
  watch(model: Pick<ClassModel, 'rooms'>, view: () => DeskView): void {
    $effect.pre(() => {
      const { rooms } = model;
      const now = view();
      untrack(() => {
        this.cards = now.rooms.flatMap((code) => {
          const room = rooms.get(code);
          if (room !== undefined && !CARDS.has(room)) CARDS.set(room, new RoomCardModel(code, room));
          return (room && CARDS.get(room)) ?? [];
        });
        this.#look(now);
      });
    });
    $effect(() => {
      const timer = setInterval(() => this.#look(view()), LOOK_MS);
      return () => clearInterval(timer);
    });
  }

  #look(view: DeskView): void {
    for (const card of this.cards) {
      card.number = view.rooms.indexOf(card.code) + 1;
      card.look(performance.now(), (seat) => playerAt(view, card.code, seat)?.awayFor ?? 0);
    }
  }
}
