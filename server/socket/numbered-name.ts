/** What somebody who joins a room or a class is told about their name. */
import { isNamesake, sameName } from '#shared/engine/room/names.ts';

/** Returns the label only if it is the sender's name with a number. Any other label stays private, because it may be an id. */
export function numberedNameOnly(label: string | null, name: string): { readonly name?: string } {
  return label !== null && isNamesake(label, name) && !sameName(label, name) ? { name: label } : {};
}
