/** The protocols of an instructor's pages. A class can hold meetings and homework of any, so the router loads them all. */
import { offeredProtocols, type Offered, type PageProtocol } from '../protocol.ts';

export type ClassProtocol = PageProtocol &
  Required<Pick<PageProtocol, 'teaching' | 'dashboard'>> &
  Pick<Offered, 'cast'>;

export type ClassProtocols = readonly ClassProtocol[];

/** Those that can be taught. Call it during component initialisation, on the dashboard or the projector. */
export function classProtocols(): ClassProtocols {
  return offeredProtocols().flatMap(({ outline, cast, full: { value } }) => {
    if (value === undefined) throw new Error(`${outline.id} hasn't been loaded. Only an instructor's pages load it.`);
    const { teaching, dashboard } = value;
    return teaching && dashboard ? [{ ...value, teaching, dashboard, cast }] : [];
  });
}
