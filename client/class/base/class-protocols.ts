/** The protocols of an instructor's pages. The router loads the playable ones, and a meeting loads its own. */
import { defineBaseProtocol } from '#shared/full-protocol.ts';
import { selectableProtocols } from '#shared/engine/game/outline.ts';
import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
import {
  isPlayableProtocol,
  offeredProtocols,
  playableProtocols,
  type BasePageProtocol,
  type Offered,
  type PageProtocol,
} from '../../protocol.ts';

/** A protocol as a class's pages see it. Its optional parts are missing until it has loaded. */
export type ClassPageProtocol = BasePageProtocol & Pick<Offered, 'cast' | 'full'>;
export type ClassPageProtocols = readonly ClassPageProtocol[];

export type DashboardProtocol = ClassPageProtocol &
  PageProtocol &
  Required<Pick<PageProtocol, 'teaching' | 'dashboard'>>;
export type DashboardProtocols = readonly DashboardProtocol[];

/** The protocols that a meeting or homework can be about. */
export function classProtocols(): ClassPageProtocols {
  const unplayed = offeredProtocols()
    .filter((one) => !isPlayableProtocol(one))
    .map((one) => ({ ...one, ...defineBaseProtocol(one.outline, {}) }));
  return [...selectableProtocols(dashboardProtocols()), ...unplayed];
}

/** Reactive. If the protocol hasn't loaded yet, this starts loading it, and `WithAnyProtocol` reports a failure. */
export function loadedProtocolOf(protocols: ClassPageProtocols, meeting: Named): ClassPageProtocol {
  const protocol = protocolIn(protocols, meeting);
  protocol.full.prefetch();
  return { ...protocol, ...protocol.full.value };
}

/** The protocols that a class's rooms can play. Call it during component initialisation, on the dashboard or the projector. */
export function dashboardProtocols(): DashboardProtocols {
  return playableProtocols().flatMap(({ outline, cast, full }) => {
    const { value } = full;
    if (value === undefined) throw new Error(`${outline.id} hasn't been loaded. Only an instructor's pages load it.`);
    const { teaching, dashboard } = value;
    return teaching && dashboard ? [{ ...value, teaching, dashboard, cast, full }] : [];
  });
}
