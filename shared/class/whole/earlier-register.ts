/** Reads the students' records of release 0.12.0 and earlier as today's. They are stored in that form with the next edit. */
import type { Outlined } from '../../engine/game/outline.ts';
import { grouped } from '../base/collections.ts';
import { withEarlierTriesSettled } from '../marks/whose-work/earlier-tries.ts';
import { isHomeworkPseudonym } from '../base/people.ts';
import { recordOf, withoutPseudonyms, type NameOf, type Register } from '../people/records/records.ts';
import { withDevicesAsBrowsers, withWaitingDevices, type WorkToken } from '../people/sign-in/earlier-devices.ts';
import type { ClassState } from './types.ts';

export function upgradeRegister(
  protocols: Outlined,
  state: ClassState,
  stored: Register,
  { nameOf, tokenHash }: { readonly nameOf: NameOf; readonly tokenHash: (token: string) => string },
): Register {
  const earlier = [...stored.stored.values()].filter((part) => part.earlier);
  if (earlier.length === 0) return stored;
  const tokens = grouped(workTokensIn(state), ({ person }) => [person]);
  const earlierClass = { state, tokenHash, workTokensOf: (who: string) => tokens.get(who) ?? [] };
  const register = withWaitingDevices(withoutOrphans(state, stored, nameOf), nameOf);
  const students = new Set(earlier.flatMap(({ id }) => recordOf(register, id) ?? []));
  return [...students].reduce((now, record) => {
    const settled = withEarlierTriesSettled(protocols, state, now, record);
    return withDevicesAsBrowsers(settled, recordOf(settled, record.id) ?? record, earlierClass);
  }, register);
}

/**
 * Beside today's records, a homework pseudonym without a record or a name was begun just before a crash. Its student was never
 * answered, and begins again under another.
 */
function withoutOrphans({ portfolio }: ClassState, register: Register, nameOf: NameOf): Register {
  const parts = [...register.stored.values()];
  if (parts.every(({ earlier }) => earlier)) return register;
  const isOrphan = (who: string): boolean =>
    isHomeworkPseudonym(who) && nameOf(who) === null && ![...portfolio.values()].some((work) => work.has(who));
  const orphans = parts.flatMap(({ earlier, pseudonyms }) => (earlier ? pseudonyms.filter(isOrphan) : []));
  return withoutPseudonyms(register, orphans);
}

/** The tokens with which pages open their attempts and worksheets. */
function workTokensIn({ attempts, worksheets }: ClassState): readonly (WorkToken & { person: string })[] {
  const ofSheets = [...worksheets.values()]
    .flatMap((sheets) => [...sheets.values()])
    .flatMap(({ person, tokens, devices }) => tokens.map((token) => ({ person, token, device: devices?.[token] })));
  const ofAttempts = [...attempts.values()]
    .filter(({ token }) => !token.startsWith('revoked '))
    .map(({ assignment, person, token, device }) => {
      // A worksheet's lesson was begun with one of the worksheet's tokens.
      const { tokens = [], devices = {} } = worksheets.get(assignment)?.get(person) ?? {};
      const [only, ...others] = new Set([...tokens.map((one) => devices[one]), ...Object.values(devices)]);
      return { person, token, device: device ?? (others.length === 0 ? only : undefined) };
    });
  return [...ofSheets, ...ofAttempts];
}
