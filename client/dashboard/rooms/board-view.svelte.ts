/** The view state of the rooms board. It outlives the board, which is unmounted while another tab is shown. */
import { untrack } from 'svelte';
import type { Seat } from '../../../shared/game/seats.ts';
import type { DeskView, StudentOfClass } from '../../../shared/wire/class-view.ts';
import type { ClassModel } from '../../class/class-model.svelte.ts';
import type { Filter, Sort } from './sort-rooms.ts';
import { ofEarlierRound } from './earlier-round.ts';
import { RoomCardModel } from './room-card-model.svelte.ts';
import type { RoomSummary } from './room-summary.ts';

const LOOK_MS = 1000;

export class BoardView {
  filter = $state<Filter>('all');
  sort = $state<Sort>('number');
  /** Codes of rooms. */
  selected = $state.raw<readonly string[]>([]);
  /** Each room's card, as of the last poll. */
  cards = $state.raw<readonly RoomCardModel[]>([]);

  /** Polls all rooms once a second while the calling component is mounted. */
  watch(model: Pick<ClassModel, 'rooms'>, view: () => DeskView): void {
    $effect.pre(() => {
      const { rooms } = model;
      const now = view();
      untrack(() => {
        this.keep(now, rooms);
        this.lookAgain(now);
      });
    });
    $effect(() => {
      const timer = setInterval(() => this.lookAgain(view()), LOOK_MS);
      return () => clearInterval(timer);
    });
  }

  /** Updates the list of cards. A room that still exists keeps its card. */
  keep({ rooms: codes }: DeskView, rooms: ClassModel['rooms']): void {
    this.cards = codes.flatMap((code) => {
      const room = rooms.get(code);
      if (room === undefined) return [];
      return [this.cards.find((one) => one.model === room) ?? new RoomCardModel(code, room)];
    });
  }

  /** Updates each card. Returns the cards with their previous summaries. */
  lookAgain(view: DeskView): readonly (readonly [card: RoomCardModel, before: RoomSummary | null])[] {
    const at = performance.now();
    return this.cards.map((card) => {
      const before = card.summary;
      card.number = view.rooms.indexOf(card.code) + 1;
      card.look(
        at,
        (seat) => studentAt(view, card.code, seat)?.awayFor ?? 0,
        (session) => ofEarlierRound(view, session),
      );
      return [card, before];
    });
  }
}

export function studentAt({ students }: DeskView, room: string, seat: Seat): StudentOfClass | undefined {
  return students.find(({ place }) => place?.room === room && place.seat === seat && place.role === 'player');
}
