import { m } from '#messages';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import { formatCode } from '../../platform/net/credentials.ts';
import type { RecentVisit } from '../../accounts/recent-visits.ts';

/** The text of a link back to a room or a class. A solo room's code means nothing to its player. */
export function backLinkWords({ kind, code }: Pick<RecentVisit, 'kind' | 'code'>): string {
  if (isSoloCode(code)) return m.back_to_campaign();
  return (kind === 'room' ? m.back_to_room : m.desk_back_to)({ code: formatCode(code) });
}
