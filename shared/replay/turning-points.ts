/** Dawn has time for this many turning points. */
export const MOST_POINTS = 4;

/**
 * Takes the first candidates, which are the most important ones, and puts them in the game's order. An event is shown
 * only once, except that a `result` follows the move that brought it about.
 */
export function turningPoints<P extends { readonly seq: number; readonly result?: true }>(
  candidates: readonly P[],
): readonly P[] {
  const placeOf = ({ seq, result }: P): number => (result ? seq + 0.5 : seq);
  return candidates
    .filter((point, i) => candidates.findIndex((one) => placeOf(one) === placeOf(point)) === i)
    .slice(0, MOST_POINTS)
    .sort((a, b) => placeOf(a) - placeOf(b));
}
