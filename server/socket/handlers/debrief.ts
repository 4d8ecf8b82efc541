/** Handlers for a debrief that a presenter leads. Members of the class or room send these requests. */
import { refused, type Refused } from '../../../shared/wire/refusal.ts';
import type { Requests } from '../../../shared/wire/schemas.ts';
import type { Handlers, Session } from '../session.ts';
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

/** A null cursor ends the debrief. Of two moves, the later request wins, however long the game lookups take. */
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
  // The game already being shown is over and stays over, so it needs no new check.
  const refusal = cursor.session === presenter.cursor?.session ? null : await whyNotShown(cursor.session);
  if (refusal === null) presenter.move(cursor, subscriber, turn);
  return refusal;
}
