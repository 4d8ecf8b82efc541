/** What is asked of a debrief that somebody leads, by whoever is in the class or in the room. */
import { refused, type Refused } from '../../../shared/wire/refusal.ts';
import type { Requests } from '../../../shared/wire/schemas.ts';
import type { Handlers } from '../handler-types.ts';
import type { Session } from '../session.ts';
import { debriefAccessOf, type DebriefAccess } from '../debrief-access.ts';

export const DEBRIEF = {
  lead: inAudience(async (audience, { cursor }) => {
    const refusal = await moveCursor(audience, cursor);
    return refusal ?? { ok: true, ...audience.presenter.followers };
  }),

  follow: inAudience(({ presenter, subscriber, who, mayNotLead }, { stance }) => {
    if (presenter.cursor === null) return refused('not-led');
    if (mayNotLead !== null) presenter.follow(subscriber, who, stance);
    return { ok: true };
  }),

  debrief: inAudience(async ({ presenter, readRecord, questions }) => {
    const session = presenter.cursor?.session;
    const text = await presenter.record(readRecord);
    if (session === undefined || text === null) return refused('not-led');
    return { ok: true, session, text, asks: await questions(session) };
  }),
} satisfies Partial<Handlers>;

function inAudience<Payload extends { readonly room?: string }, Given>(
  serve: (audience: DebriefAccess, payload: Payload) => Given,
) {
  return (session: Session, payload: Payload): Given | Refused => {
    const audience = debriefAccessOf(session, payload.room);
    return audience === null ? refused('not-entered') : serve(audience, payload);
  };
}

/** Null ends the debrief. Of two moves the one that was asked for later holds, however long the games are looked up. */
export async function moveCursor(
  { presenter, subscriber, mayNotLead, whyNotShown }: DebriefAccess,
  cursor: Requests['lead']['cursor'],
): Promise<Refused | null> {
  if (mayNotLead !== null) return mayNotLead;
  const turn = presenter.turn();
  if (cursor === null) {
    presenter.stop(turn);
    return null;
  }
  // A game that is shown is over, and stays so.
  const refusal = cursor.session === presenter.cursor?.session ? null : await whyNotShown(cursor.session);
  if (refusal === null) presenter.move(cursor, subscriber, turn);
  return refusal;
}
