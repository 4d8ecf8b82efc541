/** The judge's texts, in the reader's language. Each call reads the current language, so callers redraw. */
import type { RecordError } from '../../shared/game/record-error.ts';
import { armyOf, isAcceptor, type Seat } from '../../shared/game/seats.ts';
import type { Violation } from '../../shared/game/verdict.ts';
import { m } from '../i18n/generated/messages.js';

type Sentence = (params: Readonly<Record<string, string | number>>) => string;

/** Looks up a message whose key ends in an id. The catalogue test checks that every id has a message. */
function sentence(key: string): Sentence | undefined {
  return (m as unknown as Readonly<Record<string, Sentence | undefined>>)[key];
}

export function recordErrorWords({ code, params }: RecordError): string {
  const want = params['want'];
  const wanted = code === 'bad-field' ? sentence(`want_${underscored(String(want))}`)?.({}) : want;
  const filled = wanted === undefined ? params : { ...params, want: wanted };
  return sentence(`flaw_${underscored(code)}`)?.(filled) ?? code;
}

const underscored = (id: string): string => id.replaceAll('-', '_');

export function seatLabel(who: Violation['by']): string {
  if (who.startsWith('army ')) return m.seat_army({ army: Number(who.slice(5)) });
  const army = armyOf(who as Seat);
  return isAcceptor(who) ? m.seat_general({ army }) : m.seat_officer({ army });
}

/** A short seat label, for spaces that fit only two characters. */
export function seatSign(seat: Seat): string {
  const army = armyOf(seat);
  return isAcceptor(seat) ? m.seat_sign_general({ army }) : m.seat_sign_officer({ army });
}

/** The maximum number of events named in one list. */
export const SHOWN = 12;

/** "event 9", or "events 9, 14, 20", the first dozen of a long list. */
export function eventsWords(seqs: readonly number[]): string {
  if (seqs.length === 1) return m.at_event({ seq: seqs[0] ?? 0 });
  const shown = m.at_events({ list: seqs.slice(0, SHOWN).join(m.list_comma()) });
  return seqs.length > SHOWN ? `${shown} ${m.and_more({ count: seqs.length - SHOWN })}` : shown;
}
