/** Makes two devices one student's, once the second has entered a code that the first shows. */
import { deviceIn, withDevices, withoutToken, type Device, type Enrolled } from './devices.ts';
import { holderOf, partsHeldWith, withFields, type Register, type StoredRecord } from '../records/records.ts';

/** Gives the device with `token` all that the issuer has. If it has worked under the same name, both then share their work. */
export function withPairing(
  enrolled: Enrolled,
  issuerToken: string,
  token: string,
): Register | 'bad-pin' | 'other-student' {
  const { register } = enrolled;
  const issuer = deviceIn(enrolled, issuerToken);
  const device = deviceIn(enrolled, token);
  if (issuer === null) return 'bad-pin';
  if (device === null) return withDevices(withoutToken(register, token), issuer.part.id, [token], issuer.hasProof);
  if (device.record !== issuer.record) return 'other-student';
  if (device.hasProof) return issuer.hasProof ? register : 'other-student';
  const isPaired = holderOf(device.part) === holderOf(issuer.part);
  if (!isPaired && !mayJoin(device, issuer)) return 'other-student';
  const paired = isPaired ? register : withHolder(register, device, issuer.part);
  return issuer.hasProof ? withDevices(paired, device.part.id, [token], true) : paired;
}

/** A known device never joins an unknown one, or a code from a stranger would show them its work. */
function mayJoin({ part }: Device, issuer: Device): boolean {
  return part.unknown === true || issuer.hasProof || (!issuer.part.unknown && part.into !== undefined);
}

/** The device, and those paired with it, become as well known as this stored record's. */
export function withHolder(register: Register, { record, part }: Device, issuer: StoredRecord): Register {
  const { unknown, lockedOut, taken } = issuer;
  const shared = { holder: holderOf(issuer), unknown, lockedOut, taken, ...(!unknown && { doubt: undefined }) };
  return withFields(register, partsHeldWith(record, part), shared);
}
