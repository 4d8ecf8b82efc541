import { pagePart } from '../../../client/protocols.ts';
import { OUTLINES } from '../../../shared/protocols.ts';

/** Loads these parts of every protocol, so that components show them at once. */
export async function loadPageParts(...names) {
  await Promise.all(OUTLINES.flatMap(({ id }) => names.map((name) => pagePart({ protocol: id }, name))));
}
