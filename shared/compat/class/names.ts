/** Up to wire version 3 there were no records. Off the roster, only the name tied a student to their homework. */
import {
  recordOf,
  recordsIn,
  separatePseudonym,
  withPseudonym,
  type NameOf,
  type Register,
  type StudentRecord,
} from '../../class/students/records.ts';
import { sameName } from '../../engine/room/names.ts';

/** A record that an instructor has merged, adjusted or given a link is known to be one student. */
function isTiedByName({ listed, parts: [own, ...merged], adjustments }: StudentRecord): boolean {
  return listed === null && merged.length === 0 && own.link === undefined && Object.keys(adjustments).length === 0;
}

/** Takes a pseudonym that is about to be renamed out of the record that it shares because of its name. */
export function detachPseudonym(register: Register, who: string): Register {
  const own = recordOf(register, who);
  return own && own.pseudonyms.length > 1 && isTiedByName(own) ? withPseudonym(register, who, null) : register;
}

/** Moves a pseudonym that is alone in its record to the work that was done under its name. */
export function attachPseudonym(register: Register, who: string, nameOf: NameOf): Register {
  const own = recordOf(register, who);
  const name = nameOf(who);
  if (own === null || name === null || own.pseudonyms.length > 1 || !isTiedByName(own)) return register;
  const other = recordsIn(register).find(
    (one) => one !== own && one.listed === null && one.pseudonyms.some((alias) => sameName(nameOf(alias) ?? '', name)),
  );
  return other === undefined ? register : withPseudonym(register, who, other.id);
}

/** Gives a pseudonym a record of its own, off the roster. */
export function isolatePseudonym(register: Register, who: string): Register {
  const own = recordOf(register, who);
  return own && (own.listed !== null || own.pseudonyms.length > 1) ? separatePseudonym(register, own, who) : register;
}
