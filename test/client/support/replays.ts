/** Sessions as they are opened, for tests of the replay. */
import { tick } from 'svelte';
import { vi } from 'vitest';
import { fireEvent, screen, render, paxos, twoPhaseCommit } from './render.ts';
import { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
import ReplayScreen from '#client/replay/viewer/ReplayScreen.svelte';
import { judge } from '#shared/engine/judge/judge.ts';
import { sessionFrom, type Session, type OwnSession, type FullSession } from '#client/replay/viewer/open-session.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { exampleText } from '../../support/example-text.ts';

export function sessionOf(text: string): FullSession {
  const result = sessionFrom([paxos, twoPhaseCommit], text);
  if (!result.ok) throw new Error('not a record');
  return result.session;
}

export const exampleSession = (name: string): FullSession => sessionOf(exampleText(name));

/** What the browser of one player holds of an example. */
export function ownSession(name: string, seat: Seat): OwnSession {
  const { protocol, index } = exampleSession(name);
  const { header, events } = perspectiveOf(index, seat);
  return { kind: 'own', protocol, log: { header, seat, events } };
}

/** A session that is judged at once. */
export function gameOf(session: Session): ReplayedGame {
  const judged = session.kind === 'record' ? judge([session.protocol], { ok: true, record: session.record }) : null;
  return new ReplayedGame(session, judged?.ok === true ? judged.verdict : undefined);
}

export function openDesk(session: Session, { at = 0, ...props } = {}) {
  const game = gameOf(session);
  const { head } = game;
  head.seek(at);
  render(ReplayScreen, { game, ...props }, session.protocol);
  return { head };
}

export const pressButton = async (name: string | RegExp) =>
  fireEvent.click(await screen.findByRole('button', { name }));

export async function showDiagram() {
  await pressButton('Diagram');
  await vi.dynamicImportSettled();
  await tick();
}

export const caption = () => document.querySelector('.caption .words')?.textContent;

/** The words under a seat's badge on the board. */
export const campText = (seat: string) =>
  document.querySelector(`[data-seat=${seat}]`)?.textContent.replaceAll(/\s+/g, ' ').replace(' chosen', '').trim();
