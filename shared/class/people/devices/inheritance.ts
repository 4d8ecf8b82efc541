/** What a personal link inherits from the devices that have typed its student's name. Their work stays in the record in any case. */
import { deviceIn, isConfirmed, knownWork, withDevices, type Device, type Enrolled } from './devices.ts';
import { withDoubt, withUnknown } from './doubts.ts';
import { hasNoDevice } from './newcomers.ts';
import { withHolder } from './pairing.ts';
import { recordOf, withRecords, type Register, type StoredRecord } from '../records/records.ts';

/** What the owner of a link says of that work. */
export interface Inheritance {
  /** Whether it is theirs. Unless they say, only an earlier release's homework is. */
  readonly mine?: boolean | undefined;
  /** The hash of the token that their browser has had so far. */
  readonly token?: string | undefined;
}

/** The pseudonyms that the link's owner must be asked about: at first the known devices', and otherwise their own browser's. */
export function typedUnder(enrolled: Enrolled, { record }: Device, token = ''): readonly string[] {
  const known = isConfirmed(enrolled, record) ? [] : knownWork(record).pseudonyms;
  const browser = deviceIn(enrolled, token);
  return known.length === 0 && browser?.record === record && browser.part.unknown ? browser.own.pseudonyms : known;
}

/** Notes that the student has shown the link with this hash. Returns the same register if there is nothing to note. */
export function withLinkShown(enrolled: Enrolled, linkToken: string, { mine, token = '' }: Inheritance): Register {
  const link = deviceIn(enrolled, linkToken);
  if (link === null) return enrolled.register;
  const { record, part } = link;
  const asked = typedUnder(enrolled, link, token);
  if (asked.length === 0 && isConfirmed(enrolled, record)) return enrolled.register;
  const askedIn = (register: Register): readonly StoredRecord[] =>
    recordOf(register, part.id)?.parts.filter(({ pseudonyms }) => pseudonyms.some((who) => asked.includes(who))) ?? [];

  const keeps = mine ?? hasNoDevice(enrolled, record);
  let { register } = enrolled;
  if (!keeps) register = withUnknown(register, askedIn(register));
  if (mine === false) register = withDoubt(register, askedIn(register), 'disowned');
  const confirmed = { ...(register.stored.get(part.id) ?? part), confirmed: true } as const;
  register = withRecords(register, [confirmed]);

  // The browser that has shown the link has proof under its earlier token too, unless that is the device in question.
  const browser = deviceIn({ ...enrolled, register }, token);
  if (browser?.record.id !== record.id || browser.hasProof) return register;
  if (!keeps && browser.own.pseudonyms.some((who) => asked.includes(who))) return register;
  return withDevices(withHolder(register, browser, confirmed), browser.part.id, [token], true);
}
