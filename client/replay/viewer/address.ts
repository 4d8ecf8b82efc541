/** Stores a replay's position in the URL, so that a link returns to it: `?at=46&as=P1&line=2#~PACKED-LINES`. */
import { plainText } from '#shared/engine/room/typed-text.ts';
import { repairGameFragment } from '#shared/wire/altered-links.ts';
import { COPY } from '../../platform/browser/game-copy.ts';
import { sessionSeats, type Session } from './open-session.ts';
import type { Viewpoint } from './track.ts';

export interface ReplayTarget {
  readonly seq: number;
  readonly as: Viewpoint;
  /** Which of the side lines, from 1. */
  readonly line?: number;
  readonly hidesFuture?: boolean;
}

/** An invalid URL gives the nearest valid position. */
export function replayTargetIn(search: string, session: Session): ReplayTarget {
  const query = new URLSearchParams(search);
  const at = Number(plainText(query.get('at') ?? ''));
  const seq = Number.isFinite(at) ? Math.min(lastOf(session), Math.max(0, Math.trunc(at))) : 0;
  if (session.kind === 'own') return { seq, as: session.log.seat };
  const as = sessionSeats(session).find((seat) => seat === query.get('as'));
  return { seq, as: as ?? 'all' };
}

/** Keeps the other query parameters. */
export function searchWith(search: string, { seq, as, line = 0, hidesFuture = false }: ReplayTarget): string {
  const query = new URLSearchParams(search);
  query.set('at', String(seq));
  if (as === 'all') query.delete('as');
  else query.set('as', as);
  if (line === 0) query.delete('line');
  else query.set('line', String(line));
  if (hidesFuture) query.set('hide', '1');
  else query.delete('hide');
  const text = query.toString();
  return text === '' ? '' : `?${text}`;
}

const partsOf = (hash: string): readonly string[] => repairGameFragment(hash).slice(1).split('~');

export const packedLinesIn = (hash: string): string => partsOf(hash)[1] ?? '';

/** Replaces the fragment's side lines, and keeps the game or grant before them. A fragment without either gets `copy`. */
export function hashWithLines(hash: string, lines: string, copy = ''): string {
  const [first = ''] = partsOf(hash);
  const text = (first === '' || first.startsWith(COPY) ? copy : first) + (lines && `~${lines}`);
  return text && `#${text}`;
}

/** The parts of an address that say which game it shows. */
export function gameAddressOf({ pathname, search, hash }: Location): string {
  const query = new URLSearchParams(search);
  return [pathname, query.get('armies'), query.get('fort'), hashWithLines(hash, '')].join(' ');
}

/** The address of the same page once the replay is closed, or shows another game. */
export function withoutTarget(address: string | URL): URL {
  const url = new URL(address);
  for (const name of ['at', 'as', 'line', 'hide']) url.searchParams.delete(name);
  url.hash = hashWithLines(url.hash, '');
  return url;
}

function lastOf(session: Session): number {
  return session.kind === 'own' ? session.log.events.length : (session.index.seqs.at(-1) ?? 0);
}
