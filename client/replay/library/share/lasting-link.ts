/** A link that carries its game in the fragment (docs/reference/links.md). Published links must stay readable. */
import type { Protocol } from '../../../../shared/engine/game/protocol.ts';
import { isObject } from '../../../../shared/engine/game/record-validation.ts';
import type { OnScreen } from '../on-screen.ts';
import { pack, unpack, type Unpacked } from '../packing.ts';
import { anonymise, type GameWithLine } from './anonymise.ts';

/** In characters. Browsers take far more, but mail and chat programs may not. */
const LONGEST_FRAGMENT = 16_000;

/** Without a moment, the link opens where any replay does. */
export type Linked = GameWithLine & Partial<Pick<OnScreen, 'seq' | 'as'>>;

/** The query and the fragment that follow `/board` or `/embed`. Null if the game is too long. */
export function linkTo(protocol: Protocol, { seq, as = 'all', ...game }: Linked): string | null {
  const { played, line } = anonymise(protocol, game);
  // Seqs compress badly, and follow from the order.
  const rows = [played.header, ...played.events.map((event) => ({ ...event, seq: undefined }))];
  const parts = line === null ? [pack(rows)] : [pack(rows), pack([line])];
  const fragment = parts.join('~');
  if (parts.includes(null) || fragment.length > LONGEST_FRAGMENT) return null;
  const query = new URLSearchParams({
    ...(seq !== undefined && { at: String(seq) }),
    ...(as !== 'all' && { as }),
    ...(line !== null && { line: '1' }),
  }).toString();
  return `${query === '' ? '' : '?'}${query}#${fragment}`;
}

export type LinkRefusal = Extract<Unpacked, { ok: false }>;
export const DAMAGED: LinkRefusal = { ok: false, reason: 'damaged' };

/** The text of the record in a fragment's first part. The record's reader has yet to check it. */
export function recordIn(packed: string): { readonly ok: true; readonly text: string } | LinkRefusal {
  const unpacked = unpack(packed);
  if (!unpacked.ok) return unpacked;
  const rows = unpacked.value;
  if (!Array.isArray(rows) || !rows.every(isObject)) return DAMAGED;
  return { ok: true, text: rows.map((row, seq) => `${JSON.stringify(seq === 0 ? row : { seq, ...row })}\n`).join('') };
}
