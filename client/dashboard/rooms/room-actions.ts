/** Instructor actions on several rooms at once: which rooms allow an action, and how it runs. */
import type { Refused } from '../../../shared/wire/refusal.ts';
import type { RoomModel } from '../../play/room-model.svelte.ts';

export type RoomAction = 'start' | 'pause' | 'resume' | 'dawn' | 'end';

export function canBeDone(action: RoomAction, { view, ends }: Pick<RoomModel, 'view' | 'ends'>): boolean {
  if (view === null) return false;
  if (action === 'start') return view.phase !== 'playing' && !view.frozen;
  if (view.phase !== 'playing') return false;
  switch (action) {
    case 'pause':
      return view.game?.running === true;
    case 'resume':
      return view.game?.running === false && !view.frozen;
    case 'dawn':
      return ends === null;
    case 'end':
      return true;
  }
}

const DAWN_MS = 60_000;

export async function doIn(action: RoomAction, room: RoomModel): Promise<Refused | null> {
  switch (action) {
    case 'start': {
      const empty = room.view?.seats.some(({ member, bot }) => member === null && !bot) === true;
      const refusal = empty ? await room.arrange({ type: 'fill' }) : null;
      return refusal ?? room.arrange({ type: 'start' });
    }
    case 'pause':
    case 'resume':
    case 'end':
      return room.rule({ type: action });
    case 'dawn':
      return room.rule({ type: 'dawn', within: room.view?.settings?.dawn ?? DAWN_MS });
  }
}
