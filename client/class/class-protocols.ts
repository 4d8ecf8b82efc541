/** The protocols of an instructor's pages. A class can hold meetings and homework of any, so the router loads them all. */
import { playableProtocols, type Offered, type PageProtocol } from '../protocol.ts';
import { subjectsAmong } from '../../shared/game/outline.ts';

export type ClassProtocol = PageProtocol &
  Required<Pick<PageProtocol, 'teaching' | 'dashboard'>> &
  Pick<Offered, 'cast'>;

export type ClassProtocols = readonly ClassProtocol[];

/** Those that a meeting or homework can be about. */
export const classProtocols = (): ClassProtocols => subjectsAmong(playedProtocols());

/** Those that a class's rooms can play. Call it during component initialisation, on the dashboard or the projector. */
export function playedProtocols(): ClassProtocols {
  return playableProtocols().flatMap(({ outline, cast, full: { value } }) => {
    if (value === undefined) throw new Error(`${outline.id} hasn't been loaded. Only an instructor's pages load it.`);
    const { teaching, dashboard } = value;
    return teaching && dashboard ? [{ ...value, teaching, dashboard, cast }] : [];
  });
}
