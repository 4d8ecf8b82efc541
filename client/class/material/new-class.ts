import type { Material } from '#shared/class/material/material.ts';
import type { Pictures } from '#shared/class/material/agenda-file.ts';
import { askToPersist } from '../../platform/browser/storage.ts';
import { noteClassStarted, accountProofFields } from '../../accounts/campus-account.ts';
import { rememberOwnClass } from '../../accounts/instructor-credentials.ts';
import { askOnce } from '../../platform/net/ask-once.ts';
import { newToken } from '../../platform/net/new-token.ts';
import { openSocket } from '../../platform/net/open-socket.ts';
import { pictureUploaderFor } from '../../platform/net/pictures.ts';
import type { Reply } from '../../platform/net/response.ts';
import { fillClass } from './transfer.ts';

/**
 * Creates a class with this material. Its token is stored only after the upload completes, so nobody opens a half-filled
 * class. `password` is the server's, and `passphrase` the new class's. Either may be empty.
 */
export async function openClassWith(
  material: Material,
  pictures: Pictures,
  { password, passphrase }: { readonly password: string; readonly passphrase: string },
  onprogress: (share: number) => void,
): Promise<Reply<'openClass'>> {
  const token = newToken();
  const opened = await askOnce((line) =>
    line.request('openClass', { token, ...accountProofFields(), ...(password !== '' && { password }) }),
  );
  if (!opened.ok) return opened;
  const credential = { code: opened.code, token };
  const refusal = await askOnce(
    (line) =>
      fillClass(
        { credential, request: line.request.bind(line), upload: pictureUploaderFor(credential), passphrase },
        material,
        pictures,
        onprogress,
      ),
    openSocket(credential.code),
  );
  if (refusal !== null) return refusal;
  askToPersist();
  rememberOwnClass(credential);
  noteClassStarted(opened);
  return opened;
}
