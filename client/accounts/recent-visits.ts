/** The rooms and classes that this browser was in lately, so that other pages can lead back to them. */
import { forget, recall, remember } from '../platform/browser/storage.ts';
import { roomCredentials } from '../platform/net/credentials.ts';
import { classCredentials } from './student-credentials.ts';

export interface RecentVisit {
  /** The first part of its address: a room, a student's class or an instructor's dashboard. */
  readonly kind: 'room' | 'class' | 'desk';
  readonly code: string;
  /** The last visit, in milliseconds since 1970. */
  readonly at: number;
}

/** client/public/early.js reads this key too. */
const KEY = 'recent';
const MOST = 12;
const LISTED_MS = 14 * 24 * 60 * 60 * 1000;
const ENTRY = /^(room|class|desk)\/(\w+)\/(\d+)$/;

function stored(): readonly RecentVisit[] {
  return (recall(KEY) ?? '').split(' ').flatMap((entry) => {
    const [, kind, code = '', at] = ENTRY.exec(entry) ?? [];
    return kind === undefined ? [] : [{ kind: kind as RecentVisit['kind'], code, at: Number(at) }];
  });
}

function store(visits: readonly RecentVisit[]): void {
  if (visits.length === 0) forget(KEY);
  else remember(KEY, visits.map(({ kind, code, at }) => `${kind}/${code}/${at}`).join(' '));
}

function isCurrent({ kind, code, at }: RecentVisit): boolean {
  if (Date.now() - at > LISTED_MS) return false;
  return kind === 'desk' || (kind === 'room' ? roomCredentials : classCredentials).all(code).length > 0;
}

/** The latest first. Those that were left, or not visited for two weeks, are deleted from the list. */
export function recentVisits(): readonly RecentVisit[] {
  const all = stored();
  const current = all.filter(isCurrent);
  if (current.length < all.length) store(current);
  return current;
}

export function noteVisit(kind: RecentVisit['kind'], code: string): void {
  const others = stored().filter((other) => other.kind !== kind || other.code !== code);
  store([{ kind, code, at: Date.now() }, ...others].slice(0, MOST));
}

export function forgetVisit(code: string): void {
  const all = stored();
  if (all.some((visit) => visit.code === code)) store(all.filter((visit) => visit.code !== code));
}

export const visitPath = ({ kind, code }: Pick<RecentVisit, 'kind' | 'code'>): string => `/${kind}/${code}`;

/** The room or class that an address belongs to, if any. */
export function visitAt(address: string): Pick<RecentVisit, 'kind' | 'code'> | null {
  const [, kind, code = ''] = /^\/(room|class|desk)\/(\w+)/.exec(address) ?? [];
  return kind === undefined ? null : { kind: kind as RecentVisit['kind'], code };
}
