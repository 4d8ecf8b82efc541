/** What launches from an LMS have let this browser into. On a shared computer, the next person's launch ends it. */
import type { LaunchView } from '#shared/wire/lms-view.ts';
import { forget, keysUnder, recall, remember } from '../platform/browser/storage.ts';
import type { Credential } from '../platform/net/credentials.ts';
import { dropOwnClass, storedOwnClasses } from './instructor-credentials.ts';
import { tellOtherTabs } from './other-tabs.ts';
import { classCredentials, forgetStudent } from './student-credentials.ts';
import { revokeToken } from './student-requests.ts';

const ROLES = {
  student: { prefix: 'class-launch/', held: classCredentials.all, drop: forgetStudent },
  teacher: {
    prefix: 'desk-launch/',
    held: (code: string) => storedOwnClasses().filter((one) => one.code === code),
    drop: dropOwnClass,
  },
};

/** The notes go into the keyring, which has room only for the beginning of a person's id and of a token. */
const shortened = (id: string): string => id.slice(0, 8);

export function noteLaunchAccess({ role, person }: LaunchView, { code, token }: Credential): void {
  remember(ROLES[role].prefix + code, `${shortened(person)} ${shortened(token)}`);
}

/** Ends what anybody but this person has launched, in every class. The browser forgets it before the server is told. */
export async function endOthersAccess(person: string | null): Promise<void> {
  const ended = Object.values(ROLES).flatMap(({ prefix, held, drop }) =>
    keysUnder(prefix).flatMap((key) => {
      const [whose, noted] = recall(key)?.split(' ') ?? [];
      if (person !== null && whose === shortened(person)) return [];
      const credentials: readonly Credential[] = held(key.slice(prefix.length));
      const given = credentials.filter(({ token }) => shortened(token) === noted);
      for (const credential of given) drop(credential);
      forget(key);
      return given;
    }),
  );
  if (ended.length > 0) tellOtherTabs('deleted');
  await Promise.all(ended.map(revokeToken));
}
