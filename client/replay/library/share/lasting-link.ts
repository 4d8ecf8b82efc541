/** A link that carries its game in the fragment (docs/reference/links.md). Published links must stay readable. */
import type { Protocol } from '#shared/engine/game/protocol.ts';
import { isObject } from '#shared/engine/game/record-validation.ts';
import { COPY } from '#client/platform/browser/game-copy.ts';
import type { ShownGame } from '../on-screen.ts';
import { packFragment, packLines, unpackFragment, type UnpackResult } from '../packing.ts';
import { anonymise } from './anonymise.ts';

/** In characters. Browsers take far more, but mail and chat programs may not. */
const LONGEST_FRAGMENT = 16_000;

/** Without `seq`, the link opens at a replay's default position. Without `lines`, it has only the side line on screen. */
export type Linked = Pick<ShownGame, 'played' | 'line'> &
  Partial<Pick<ShownGame, 'lines' | 'seq' | 'as' | 'hidesFuture'>>;

/** The query and the fragment that follow `/board` or `/embed`. Null if the game is too long. */
export function lastingLinkTo(protocol: Protocol, game: Linked): string | null {
  const { line } = game;
  const all = game.lines ?? (line === null ? [] : [line]);
  const parts = packGame(protocol, game.played, all);
  return queryAndFragment({ ...game, line: line === null ? 0 : all.indexOf(line) + 1 }, parts);
}

/** The packed copy of the game that goes in a replay's own URL. Empty if the game is too long. */
export function packedGameCopy(protocol: Protocol, { played, line }: Linked): string {
  const parts = packGame(protocol, played, line === null ? [] : [line]);
  const copy = COPY + parts.join('.');
  return parts.includes(null) || copy.length > LONGEST_FRAGMENT ? '' : copy;
}

/** Anonymises and packs the game, and then its side lines if it has any. A part is null if it is too large. */
function packGame(protocol: Protocol, record: Linked['played'], all: ShownGame['lines']): readonly (string | null)[] {
  const { played, lines } = anonymise(protocol, { played: record, lines: all });
  // Drop the seqs, which compress badly and follow from the events' order.
  const rows = [played.header, ...played.events.map((event) => ({ ...event, seq: undefined }))];
  return lines.length === 0 ? [packFragment(rows)] : [packFragment(rows), packLines(lines)];
}

/** `line` counts the link's side lines from 1. */
type LinkedMoment = Pick<Linked, 'seq' | 'as' | 'hidesFuture'> & { readonly line?: number };

/** The query and the fragment of either kind of link. Null if a part is missing, or they are too long. */
export function queryAndFragment(
  { seq, as = 'all', line = 0, hidesFuture }: LinkedMoment,
  parts: readonly (string | null)[],
): string | null {
  const fragment = parts.join('~');
  if (parts.includes(null) || fragment.length > LONGEST_FRAGMENT) return null;
  const query = new URLSearchParams({
    ...(seq !== undefined && { at: String(seq) }),
    ...(as !== 'all' && { as }),
    ...(line > 0 && { line: String(line) }),
    ...(hidesFuture === true && { hide: '1' }),
  }).toString();
  return `${query === '' ? '' : '?'}${query}#${fragment}`;
}

/** Escapes runs of `_` and `-`, which formatted text may turn into italics or a dash. A lone `_` or `-` is safe. */
export const escapeLinkMarkup = (link: string): string =>
  link.replaceAll(/[_-]{2,}/g, (run) => run.replaceAll('_', '%5F').replaceAll('-', '%2D'));

export type LinkRefusal = Extract<UnpackResult, { ok: false }>;
export const DAMAGED_LINK: LinkRefusal = { ok: false, reason: 'damaged' };

/** Unpacks the record's text from a fragment's first part. The caller still has to validate it as a record. */
export function unpackRecord(packed: string): { readonly ok: true; readonly text: string } | LinkRefusal {
  const unpacked = unpackFragment(packed);
  if (!unpacked.ok) return unpacked;
  const rows = unpacked.value;
  if (!Array.isArray(rows) || !rows.every(isObject)) return DAMAGED_LINK;
  return { ok: true, text: rows.map((row, seq) => `${JSON.stringify(seq === 0 ? row : { seq, ...row })}\n`).join('') };
}
