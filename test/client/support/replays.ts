/** Sessions as they are opened, for tests of the replay. */
import { render } from './render.ts';
import { ReplayedGame } from '../../../client/replay/game.svelte.ts';
import { Playhead } from '../../../client/replay/playhead.svelte.ts';
import ReplayDesk from '../../../client/replay/ReplayDesk.svelte';
import { judge } from '../../../shared/judge/judge.ts';
import {
  readBody,
  stampsOf,
  type Session,
  type OwnSession,
  type FullSession,
} from '../../../client/replay/open-session.ts';
import type { Seat } from '../../../shared/game/seats.ts';
import { PROTOCOLS } from '../../../shared/registry.ts';
import { perspectiveOf } from '../../../shared/replay/perspective.ts';
import { exampleText } from '../../support/example-text.ts';
import { loadPageParts } from './page-parts.ts';

await loadPageParts('replay', 'diagram');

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

/** A session that is judged at once. */
export function gameOf(session: Session): ReplayedGame {
  const judged = session.kind === 'record' ? judge(PROTOCOLS, { ok: true, record: session.record }) : null;
  return new ReplayedGame(session, judged?.ok === true ? judged.verdict : undefined);
}

export function openDesk(session: Session, { at = 0, ...props } = {}) {
  const head = new Playhead(stampsOf(session));
  head.seek(at);
  render(ReplayDesk, { game: gameOf(session), head, ...props });
  return { head };
}

export const caption = () => document.querySelector('.caption .words')?.textContent;

/** The words under a seat's badge on the board. */
export const campText = (seat: string) =>
  document.querySelector(`[data-seat=${seat}]`)?.textContent.replaceAll(/\s+/g, ' ').replace(' chosen', '').trim();
