import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { isSideLine, type SideLine } from '#shared/engine/replay/side-line.ts';
import { m } from '#messages';
import { areLinesTooLong, unpackFragment } from '../../replay/library/packing.ts';
import { DAMAGED_LINK, unpackRecord, type LinkRefusal } from '../../replay/library/share/lasting-link.ts';
import { hashWithLines, packedLinesIn } from '../../replay/viewer/address.ts';
import { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
import { fortSession } from '../../replay/viewer/forts.ts';
import { openRecord, type FullSession, type ReplayProtocols, type Session } from '../../replay/viewer/open-session.ts';

type Address = Pick<URL, 'search' | 'hash'>;
type OpenedLink = { readonly ok: true; readonly session: FullSession } | LinkRefusal;

export const ARMY_COUNTS = [2, 3, 4, 5, 6, 7, 8, 9];

export const armyCountInQuery = (search: string): number =>
  ARMY_COUNTS.find((count) => String(count) === new URLSearchParams(search).get('armies')) ?? 3;

export const refusalText = ({ reason }: LinkRefusal): string =>
  reason === 'damaged' ? m.lasting_damaged() : m.lasting_too_large();

async function open(protocols: ReplayProtocols, text: string): Promise<OpenedLink> {
  const opened = await openRecord(protocols, text);
  return opened.ok ? opened : DAMAGED_LINK;
}

/** Empty if the side lines can't be read. */
function sideLinesIn(hash: string): readonly SideLine[] {
  const lines = unpackFragment(packedLinesIn(hash));
  return lines.ok && Array.isArray(lines.value) ? lines.value.filter(isSideLine) : [];
}

/** Opens the game as it was played. A URL without a game opens an empty board. */
export async function openLinkedGame(protocols: ReplayProtocols, { search, hash }: Address): Promise<OpenedLink> {
  const lines = unpackFragment(packedLinesIn(hash));
  if (!lines.ok && lines.reason === 'too-large') return lines;
  if (areLinesTooLong(sideLinesIn(hash))) return { ok: false, reason: 'too-large' };
  const packed = hashWithLines(hash, '').slice(1);
  if (packed === '') {
    // An empty board without side lines has only its start, so a URL that names another moment has lost its fragment.
    const query = new URLSearchParams(search);
    const namesMoment = Number(query.get('at')) > 0 || query.has('line') || query.has('fort');
    if (!lines.ok && (namesMoment || packedLinesIn(hash) !== '')) return DAMAGED_LINK;
    const header = { format: RECORD_FORMAT, id: 'board', armies: armyCountInQuery(search) } as const;
    return open(protocols, writeRecord({ header, events: [] }));
  }
  const record = unpackRecord(packed);
  return record.ok ? open(protocols, record.text) : record;
}

interface Selected {
  readonly ok: true;
  readonly session: Session;
  readonly game: ReplayedGame | null;
  readonly lines: readonly ReplayedGame[];
}

/** The game, or the fort and the side line of it that the query selects. A whole night has no `game`. */
export async function openLinkedSelection(
  protocols: ReplayProtocols,
  { search, hash }: Address,
): Promise<Selected | LinkRefusal> {
  const whole = await openLinkedGame(protocols, { search, hash });
  if (!whole.ok) return whole;
  const query = new URLSearchParams(search);
  // Unlike /board, an embed's URL never has `at` for an empty board, so this one has lost its fragment.
  if (hash === '' && query.has('at')) return DAMAGED_LINK;
  const session = query.has('fort')
    ? await fortSession(protocols, whole.session, Number(query.get('fort')))
    : whole.session;
  if (session === null) return DAMAGED_LINK;
  if (session.protocol.road !== undefined) return { ok: true, session, game: null, lines: [] };
  const played = new ReplayedGame(session);
  const lines = sideLinesIn(hash).map((line) => played.along(line));
  const game = query.has('line') ? lines[Number(query.get('line')) - 1] : played;
  return game && lines.every((line) => line !== null) ? { ok: true, session: game.session, game, lines } : DAMAGED_LINK;
}
