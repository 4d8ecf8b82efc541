/** A running game of two-phase commit, for a host who sees everything. */
import type { Referee } from '../../shared/two-phase-commit/referee.ts';
import type { StatePart } from '../room/protocol-parts.ts';
import { standingOf } from './standing.ts';
import StatePanel from './StatePanel.svelte';

export default { StatePanel, standing: standingOf } satisfies StatePart<Referee>;
