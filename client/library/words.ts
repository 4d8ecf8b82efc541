import { examples } from '../judge/examples.ts';
import { castOf } from '../protocols.ts';
import { localized } from '../words/lesson-texts.ts';
import { m } from '../i18n/generated/messages.js';
import { formatCode } from '../net/credentials.ts';
import type { SessionSummary, Origin } from './stored-session.ts';

export const ORIGIN_WORDS: Readonly<Record<Origin, () => string>> = {
  room: m.library_origin_room,
  class: m.library_origin_class,
  file: m.library_origin_file,
  example: m.library_origin_example,
  link: m.library_origin_link,
  fork: m.library_origin_fork,
  puzzle: m.library_origin_puzzle,
};

export function titleOf(card: SessionSummary): string {
  const { origin, name, lesson, seat, about } = card;
  if (origin === 'example') return examples.find((one) => one.name === name)?.title() ?? name;
  const place = about?.codes.includes(name) === true ? m.room_title({ code: formatCode(name) }) : name;
  const played = lesson ? localized(lesson) : place;
  return seat === null ? played : m.library_own_title({ room: played, who: castOf(card).label(seat) });
}

/** Characters, as kilobytes or megabytes. */
export function sizeWords(size: number): string {
  const kilobytes = Math.max(1, Math.round(size / 1024));
  return kilobytes < 1024
    ? m.library_kb({ size: kilobytes })
    : m.library_mb({ size: Math.round(kilobytes / 102.4) / 10 });
}
