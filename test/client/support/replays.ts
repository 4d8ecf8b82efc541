/** Sessions as they are opened, for tests of the replay. */
import { readBody, type OwnSession, type FullSession } from '../../../client/replay/open-session.ts';
import type { Seat } from '../../../shared/game/seats.ts';
import { perspectiveOf } from '../../../shared/replay/perspective.ts';
import { exampleText } from '../../support/example-text.ts';
import { loadPageParts } from './page-parts.ts';

await loadPageParts('replay');

export function sessionOf(text: string): FullSession {
  const result = readBody({ kind: 'record', text });
  if (!result.ok || result.session.kind !== 'record') throw new Error('not a record');
  return result.session;
}

export const exampleSession = (name: string): FullSession => sessionOf(exampleText(name));

/** What the browser of one player holds of an example. */
export function ownSession(name: string, seat: Seat): OwnSession {
  const { header, events } = perspectiveOf(exampleSession(name).index, seat);
  const result = readBody({ kind: 'own', log: { header, seat, events }, verdict: null });
  if (!result.ok || result.session.kind !== 'own') throw new Error('no log of its own');
  return result.session;
}
