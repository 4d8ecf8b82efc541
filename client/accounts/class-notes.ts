/** What this browser last saw of the classes that it leads. Asking the server would count as using them, and delay their expiry. */
import { forget, recall, remember } from '../platform/browser/storage.ts';

const DAY_MS = 86_400_000;

/** The earliest that a class which is open now can expire. The server logs at most one visit a day. */
export const earliestExpiry = (days: number): number => Date.now() + Math.max(0, days - 1) * DAY_MS;

/** `days` is null for a class that is kept until somebody deletes it. */
export function noteClass(code: string, name: string, days: number | null): void {
  remember(`desk-note/${code}`, `${days === null ? 0 : Math.round(earliestExpiry(days))} ${name}`);
}

/** `name` is empty if the class has none. */
export function recallClassNote(code: string): { readonly name: string; readonly until: number | null } | null {
  const [, until, name = ''] = /^(\d+) (.*)$/.exec(recall(`desk-note/${code}`) ?? '') ?? [];
  return until === undefined ? null : { name, until: Number(until) || null };
}

export function forgetClassNote(code: string): void {
  forget(`desk-note/${code}`);
}
