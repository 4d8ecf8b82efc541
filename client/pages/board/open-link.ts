/** Opens what the address of /board or /embed holds. */
import { RECORD_FORMAT } from '../../../shared/engine/game/header.ts';
import { writeRecord } from '../../../shared/engine/game/record.ts';
import { isSideLine, recordOfLine } from '../../../shared/engine/replay/side-line.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { unpack } from '../../replay/library/packing.ts';
import { DAMAGED, recordIn, type LinkRefusal } from '../../replay/library/share/lasting-link.ts';
import { fortSession } from '../../replay/viewer/forts.ts';
import { openRecord, type FullSession, type ReplayProtocols } from '../../replay/viewer/open-session.ts';

type Address = Pick<URL, 'search' | 'hash'>;
type OpenedLink = { readonly ok: true; readonly session: FullSession } | LinkRefusal;

export const ARMIES = [2, 3, 4, 5, 6, 7, 8, 9];

export const armiesIn = (search: string): number =>
  ARMIES.find((count) => String(count) === new URLSearchParams(search).get('armies')) ?? 3;

export const refusalText = ({ reason }: LinkRefusal): string =>
  reason === 'damaged' ? m.lasting_damaged() : m.lasting_too_large();

async function open(protocols: ReplayProtocols, text: string): Promise<OpenedLink> {
  const opened = await openRecord(protocols, text);
  return opened.ok ? opened : DAMAGED;
}

/** The game as played. An address without one has the empty board. */
export async function openGame(protocols: ReplayProtocols, { search, hash }: Address): Promise<OpenedLink> {
  const [packed = ''] = hash.slice(1).split('~');
  if (packed === '') {
    const header = { format: RECORD_FORMAT, id: 'board', armies: armiesIn(search) } as const;
    return open(protocols, writeRecord({ header, events: [] }));
  }
  const record = recordIn(packed);
  return record.ok ? open(protocols, record.text) : record;
}

/** The fort and the side line that the query selects, as a game of their own. */
export async function openSelected(protocols: ReplayProtocols, { search, hash }: Address): Promise<OpenedLink> {
  const whole = await openGame(protocols, { search, hash });
  if (!whole.ok) return whole;
  const query = new URLSearchParams(search);
  const session = query.has('fort')
    ? await fortSession(protocols, whole.session, Number(query.get('fort')))
    : whole.session;
  if (session?.kind !== 'record') return DAMAGED;
  if (!query.has('line')) return { ok: true, session };
  const lines = unpack(hash.split('~')[1] ?? '');
  if (!lines.ok) return lines;
  const line: unknown = Array.isArray(lines.value) ? lines.value[Number(query.get('line')) - 1] : null;
  return isSideLine(line) ? open(protocols, writeRecord(recordOfLine(session.record, line))) : DAMAGED;
}
