/** Opens a new class, and stores its instructor token in this browser. */
import { BATTLE_AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import { askToPersist } from '#client/platform/browser/storage.ts';
import { askOnce } from '#client/platform/net/ask-once.ts';
import { accountProofFields, noteClassStarted } from '#client/accounts/campus-account.ts';
import { rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import { newToken } from '#client/platform/net/new-token.ts';
import type { Reply } from '#client/platform/net/response.ts';

/** The token of a request without a successful response. A retry reuses it and gets the same class. */
let unanswered: string | null = null;

type Opening = Pick<Requests['openClass'], 'plan' | 'settings' | 'rehearsal' | 'demo'>;

export async function openClass(
  password: string,
  opening: Opening = { plan: [...BATTLE_AGENDAS[50]] },
): Promise<Reply<'openClass'>> {
  const token = (unanswered ??= newToken());
  const secrets = password === '' ? {} : { password };
  const reply = await askOnce((connection) =>
    connection.request('openClass', { token, ...opening, ...secrets, ...accountProofFields() }),
  );
  if (!reply.ok) return reply;
  unanswered = null;
  askToPersist();
  rememberOwnClass(reply);
  noteClassStarted(reply);
  return reply;
}
