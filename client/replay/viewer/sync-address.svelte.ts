/**
 * Keeps a replay's side lines and position in the address, so that a reload or a link returns to them. The lines that this
 * browser has saved for the game follow those of the address. A copy of the game lets the address open in another browser.
 */
import { untrack } from 'svelte';
import { isSideLine } from '#shared/engine/replay/side-line.ts';
import { m } from '#messages';
import { provideShownMoment } from '../library/on-screen.ts';
import { gameAddressOf, hashWithLines, packedLinesIn, replayTargetIn, searchWith } from './address.ts';
import type { GameAnalysis } from './analysis.svelte.ts';
import type { ReplayedGame } from './game.svelte.ts';
import { hasOwnLines, loadSavedSideLines, lazyPacking, sideLinesOf } from './own-lines.ts';
import type { Viewpoint } from './track.ts';

/** The debounce for URL updates. On each change the browser looks up the page's icon again, and it refuses too many changes. */
const STANDS_MS = 300;
const MOVES_MS = 2000;
/** A game with more events than this wouldn't fit in a URL, so packing it isn't attempted. */
const MAX_COPIED = 2000;

/** Runs while the calling component is mounted. `isReading` is true while the address's lines are being unpacked. */
export function syncAddress(
  analysis: GameAnalysis,
  viewpoint: () => Viewpoint,
  view: (as: Viewpoint) => void,
): { readonly isReading: boolean } {
  const status = $state({ isReading: false });
  /** The lines shown when those in the URL can't be read. The URL is left unchanged until they change. */
  let standIns: readonly ReplayedGame[] | null = null;
  let ofLink: readonly ReplayedGame[] = [];
  let timer: ReturnType<typeof setTimeout> | null = null;
  /** The time at which the URL became out of date, if it is. */
  let behind = 0;
  let isMounted = true;
  const { played } = analysis;
  const own = gameAddressOf(location);
  const isHere = (): boolean => isMounted && gameAddressOf(location) === own;

  async function read(): Promise<void> {
    if (!isHere()) return;
    const { search, hash } = location;
    const query = new URLSearchParams(search);
    if (lazyPacking.value === undefined && (packedLinesIn(hash) !== '' || hasOwnLines(played))) {
      status.isReading = true;
      await lazyPacking.load().catch(() => undefined);
      status.isReading = false;
    }
    const linked = packedLinesIn(hash) === '' ? [] : unpackLines(played, packedLinesIn(hash));
    const shown = linked?.[Number(query.get('line')) - 1];
    ofLink = linked ?? [];
    analysis.restore([...ofLink, ...loadSavedSideLines(played, ofLink)], shown);
    standIns = linked === null ? analysis.lines : null;
    const { seq, as } = replayTargetIn(search, analysis.game.session);
    view(as);
    analysis.hidesFuture = query.has('hide');
    if (analysis.hidesFuture) analysis.isAsking = false;
    if (linked === null || (query.has('line') && shown === undefined)) analysis.error = m.line_damaged;
    else if (query.has('at')) analysis.head.go(seq);
  }

  const { session } = played;
  const isCopied =
    session.kind === 'record' &&
    !played.isOpen &&
    session.record.events.length <= MAX_COPIED &&
    hashWithLines(location.hash, '') === '';
  let copier = $state.raw<typeof import('../library/share/lasting-link.ts')>();
  const copy = $derived(
    session.kind === 'record'
      ? copier?.packedGameCopy(session.protocol, { played: session.record, line: analysis.game.side?.line ?? null })
      : undefined,
  );

  /** Adds the game's copy to the URL in a second write, so that the rest of the URL doesn't wait for its module to load. */
  async function addCopy(): Promise<void> {
    copier = await import('../library/share/lasting-link.ts');
    await write();
  }

  async function write(): Promise<void> {
    timer = null;
    if (isCopied && copier === undefined) addCopy().catch(() => undefined);
    if (analysis.lines.length > 0 && lazyPacking.value === undefined) await lazyPacking.load();
    const { lines, game, head, hidesFuture } = analysis;
    if (status.isReading || lines === standIns || !isHere()) return;
    // If not all lines fit in the URL, fewer are written. A reload finds the rest in the browser's storage.
    const withLink = lines.filter((one) => one === game || ofLink.includes(one));
    for (const some of [lines, withLink, lines.filter((one) => one === game)]) {
      const packed = some.length === 0 ? '' : lazyPacking.value?.packLines(sideLinesOf(some));
      if (typeof packed !== 'string') continue;
      const { pathname, search, hash } = location;
      const position = { seq: head.seq, as: viewpoint(), line: some.indexOf(game) + 1, hidesFuture };
      const wanted = searchWith(search, position) + hashWithLines(hash, packed, copy);
      if (wanted !== search + hash) history.replaceState(history.state, '', pathname + wanted);
      return;
    }
  }

  /** Without the network, the packer may not load. The next change tries again. */
  const save = (): void => void write().catch(() => undefined);

  provideShownMoment(() => ({ seq: analysis.head.seq, hidesFuture: analysis.hidesFuture }));
  untrack(() => void read());
  $effect(() => {
    void [analysis.head.seq, analysis.hidesFuture, viewpoint()];
    const now = performance.now();
    if (timer === null) behind = now;
    else if (now - behind < MOVES_MS) clearTimeout(timer);
    else return;
    timer = setTimeout(save, STANDS_MS);
  });
  // Save side lines at once, so that a reload straight after a move doesn't lose it.
  $effect(() => {
    if (analysis.game.side !== null || analysis.lines.length > 0 || packedLinesIn(location.hash) !== '') untrack(save);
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

/** Null if any of the packed lines isn't a valid side line of this game. */
function unpackLines(played: ReplayedGame, packed: string): readonly ReplayedGame[] | null {
  if (lazyPacking.value === undefined) return null;
  const unpacked = lazyPacking.value.unpackFragment(packed);
  if (!unpacked.ok || !Array.isArray(unpacked.value) || unpacked.value.length > lazyPacking.value.MAX_SIDE_LINES)
    return null;
  const lines = unpacked.value.map((line) => (isSideLine(line) ? played.along(line) : null));
  return lines.every((line) => line !== null) ? lines : null;
}
