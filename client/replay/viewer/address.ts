/** Stores a replay's position in the URL, so that a link returns to it: `?at=46&as=P1`. */
import { plainText } from '../../../shared/engine/room/typed-text.ts';
import { seatsIn, type Session } from './open-session.ts';
import type { Viewpoint } from './track.ts';

export interface ReplayPlace {
  readonly seq: number;
  readonly as: Viewpoint;
}

/** An invalid URL gives the nearest valid position. */
export function placeIn(search: string, session: Session): ReplayPlace {
  const query = new URLSearchParams(search);
  const at = Number(plainText(query.get('at') ?? ''));
  const seq = Number.isFinite(at) ? Math.min(lastOf(session), Math.max(0, Math.trunc(at))) : 0;
  if (session.kind === 'own') return { seq, as: session.log.seat };
  const as = seatsIn(session).find((seat) => seat === query.get('as'));
  return { seq, as: as ?? 'all' };
}

/** Keeps the other query parameters. */
export function searchWith(search: string, { seq, as }: ReplayPlace): string {
  const query = new URLSearchParams(search);
  query.set('at', String(seq));
  if (as === 'all') query.delete('as');
  else query.set('as', as);
  const text = query.toString();
  return text === '' ? '' : `?${text}`;
}

function lastOf(session: Session): number {
  return session.kind === 'own' ? session.log.events.length : (session.index.seqs.at(-1) ?? 0);
}
