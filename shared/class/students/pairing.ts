/** Makes two devices one student's, once the second has entered a code that the first shows. */
import { withJoined } from './claims.ts';
import { deviceIn, withDevices, withoutToken, type Device, type Enrolled } from './devices.ts';
import type { Register } from './records.ts';

/** Gives the device with `token` all that the issuer has. Work that it has done under the same name joins. */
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
  const seesSameWork = device.own.pseudonyms.join() === issuer.own.pseudonyms.join();
  if (seesSameWork && (device.hasProof || !issuer.hasProof)) return register;
  if (!mayJoin(device, issuer)) return 'other-student';
  const joined = withJoined(register, device.part.id, issuer.part.id, issuer.part);
  return issuer.hasProof ? withDevices(joined, device.part.id, [token], true) : joined;
}

/** The first device of a record joins only one with proof. Otherwise a code from a stranger would show them its work. */
function mayJoin({ claimed, record, part, hasProof }: Device, issuer: Device): boolean {
  if (hasProof) return false;
  if (claimed !== null) return claimed === (issuer.claimed ?? issuer.record);
  return record === issuer.record && (issuer.hasProof || part.into !== undefined);
}
