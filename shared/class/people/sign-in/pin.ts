/** The PIN with which a student signs in on another browser: which ones are allowed, and how often one may be guessed. */
import { plainText } from '#shared/engine/room/typed-text.ts';
import { DAY_MS, HOUR_MS } from '../../base/calendar-day.ts';

export const PIN_DIGITS = { least: 6, most: 20 };

/** Popular PINs that neither repeat nor count: paths on a keypad, pairs, and numbers that are words in Chinese. */
const POPULAR = new Set(
  `112233 123321 123654 123789 111222 000111 000123 102030 147258 147852 159357 159753 258369 456123 654123 666888 741852 753951 789456
   987456 520131 521314 5201314 1314520 7758521 11223344 12344321 123456654 147258369 741852963 789456123`.split(/\s+/),
);

const UPWARDS = '0123456789'.repeat(3);
const DOWNWARDS = '9876543210'.repeat(3);

/** Reads a PIN as people type it, with spaces or full-width digits. */
export const tidyPin = (typed: string): string => plainText(typed).replaceAll(/\s/g, '');

/** Why a tidy PIN can't be chosen. Null if it can. */
export function pinFault(pin: string): 'bad-pin' | 'common-pin' | null {
  if (!/^\d+$/.test(pin) || pin.length < PIN_DIGITS.least || pin.length > PIN_DIGITS.most) return 'bad-pin';
  const repeats = /^(\d{1,4})\1+$/.test(pin);
  const counts = UPWARDS.includes(pin) || DOWNWARDS.includes(pin);
  return repeats || counts || POPULAR.has(pin) ? 'common-pin' : null;
}

export interface StoredPin {
  readonly salt: string;
  /** It is a fast hash, because a whole class joins at once. */
  readonly hash: string;
  /** When the last of the wrong PINs is forgiven, in milliseconds since 1970. */
  readonly forgivenAt?: number;
}

type Hash = (text: string) => string;

export const storedPin = (pin: string, salt: string, hash: Hash): StoredPin => ({ salt, hash: hash(`${salt} ${pin}`) });

export const isPin = (stored: StoredPin, pin: string, hash: Hash): boolean =>
  storedPin(pin, stored.salt, hash).hash === stored.hash;

/** A student is allowed ten wrong PINs, and one is forgiven each hour. */
const MISSES = { most: 10, forgivenMs: HOUR_MS };

/** The milliseconds until all wrong PINs are forgiven. More than a day can only come from a clock that has since been put back. */
function unforgivenMs({ forgivenAt = 0 }: StoredPin, now: number): number {
  return forgivenAt - now > DAY_MS ? 0 : Math.max(0, forgivenAt - now);
}

/** The milliseconds until this PIN may be tried again. */
export function waitForPin(stored: StoredPin, now: number): number {
  return Math.max(0, unforgivenMs(stored, now) - (MISSES.most - 1) * MISSES.forgivenMs);
}

export function withMiss(stored: StoredPin, now: number): StoredPin {
  return { ...stored, forgivenAt: now + unforgivenMs(stored, now) + MISSES.forgivenMs };
}
