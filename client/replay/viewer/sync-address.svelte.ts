/**
 * Keeps a replay's side lines and position in the address, so that a reload or a link returns to them. An address without
 * lines gets those that this browser saved for the game.
 */
import { untrack } from 'svelte';
import { isSideLine } from '../../../shared/engine/replay/side-line.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { savedLines, saveLines } from '../library/saved-lines.ts';
import { hashWith, linesIn, placeIn, searchWith } from './address.ts';
import { MOST_LINES, type Analysis } from './analysis.svelte.ts';
import type { ReplayedGame } from './game.svelte.ts';
import { linesToOpen } from './prepared-lines.ts';
import type { Viewpoint } from './track.ts';

/** On each URL change, the browser looks up the page's icon again. It also refuses too many changes. */
const STANDS_MS = 300;
const MOVES_MS = 2000;

const packing = () => import('../library/packing.ts');

/** Runs while the calling component is mounted. `isReading` is true while the address's lines are being unpacked. */
export function keepAddress(analysis: Analysis, view: { as: Viewpoint }): { readonly isReading: boolean } {
  const status = $state({ isReading: false });
  /** The lines as the address has them. */
  let kept = { lines: analysis.lines, packed: '' };
  let timer: ReturnType<typeof setTimeout> | null = null;
  /** The time at which the URL became out of date, if it is. */
  let behind = 0;
  let isMounted = true;
  const gameIn = ({ pathname, hash }: Location): string => pathname + hashWith(hash, '');
  const { session, setting } = analysis.played;
  const id = session.kind === 'record' ? session.record.header.id : '';
  /** Every empty board has the same id. */
  const key = `${id} ${setting.armies}`;
  const own = gameIn(location);
  const isHere = (): boolean => isMounted && gameIn(location) === own;

  async function read(): Promise<void> {
    if (!isHere()) return;
    const { search, hash } = location;
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- It is only read.
    const query = new URLSearchParams(search);
    const packed = linesIn(hash) || (query.has('line') ? '' : savedLines(key));
    let lines: readonly ReplayedGame[] | null = packed === '' ? [] : kept.lines;
    if (packed !== '' && packed !== kept.packed) {
      status.isReading = true;
      lines = await unpackLines(analysis.played, packed).catch(() => null);
      status.isReading = false;
    }
    kept = lines === null ? { lines: [], packed: linesIn(hash) } : { lines, packed };
    analysis.restore(kept.lines, Number(query.get('line')));
    const { seq, as } = placeIn(search, analysis.game.session);
    view.as = as;
    analysis.hidesFuture = query.has('hide');
    if (analysis.hidesFuture) analysis.isAsking = false;
    if ((lines === null && linesIn(hash) !== '') || (query.has('line') && analysis.game.side === null))
      analysis.error = m.line_damaged;
    else if (query.has('at')) analysis.head.go(seq);
    const prepared = linesToOpen.get(id);
    if (prepared !== undefined && linesToOpen.delete(id)) await analysis.open(prepared);
  }

  async function write(): Promise<void> {
    timer = null;
    if (status.isReading) return;
    const pack = analysis.lines === kept.lines ? null : (await packing()).pack;
    if (!isHere()) return;
    const { lines, game, head, hidesFuture } = analysis;
    if (pack !== null) {
      const packed = lines.length === 0 ? '' : pack(lines.map(({ side }) => side?.line));
      if (packed === null) analysis.error = m.line_too_long;
      else saveLines(key, packed);
      kept = { lines, packed: packed ?? '' };
    }
    const { pathname, search, hash } = location;
    const place = { seq: head.seq, as: view.as, line: lines.indexOf(game) + 1, hidesFuture };
    const wanted = searchWith(search, place) + hashWith(hash, kept.packed);
    if (wanted !== search + hash) history.replaceState(history.state, '', pathname + wanted);
  }

  /** Without the network, the packer may not load. The next change tries again. */
  const save = (): void => void write().catch(() => undefined);

  untrack(() => void read());
  $effect(() => {
    void [analysis.head.seq, analysis.hidesFuture, view.as];
    const now = performance.now();
    if (timer === null) behind = now;
    else if (now - behind < MOVES_MS) clearTimeout(timer);
    else return;
    timer = setTimeout(save, STANDS_MS);
  });
  // A reload straight after a move mustn't lose it.
  $effect(() => {
    if (analysis.game.side !== null || analysis.lines.length > 0 || kept.lines.length > 0) untrack(save);
  });
  $effect(() => {
    const obey = (): void => void read();
    addEventListener('popstate', obey);
    return () => {
      isMounted = false;
      removeEventListener('popstate', obey);
    };
  });
  return status;
}

/** Null unless each of them is a line of this game. */
async function unpackLines(played: ReplayedGame, packed: string): Promise<readonly ReplayedGame[] | null> {
  const unpacked = (await packing()).unpack(packed);
  if (!unpacked.ok || !Array.isArray(unpacked.value) || unpacked.value.length > MOST_LINES) return null;
  const lines = unpacked.value.map((line) => (isSideLine(line) ? played.along(line) : null));
  return lines.every((line) => line !== null) ? lines : null;
}
