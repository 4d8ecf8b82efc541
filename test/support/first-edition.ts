/**
 * Records of nights under the march's first edition, which can no longer be played. Release 0.10.0 wrote them, so don't
 * edit them.
 *
 * - `unproven-order`: at the first fort, P1 orders an attack without having written to anybody.
 * - `hasty-order`: at the first fort, P2 orders 05:00 after reports of #1 05:00 and #3 05:00.
 * - `guessed-order`: P1 gets 06:00 chosen at the first fort, and P2 orders it without having heard of that.
 * - `split`: two times are chosen and ordered at the last fort.
 * - `idle-raids`: the night of the raids, in which nobody moves.
 * - `ambushes`: a whole night of players who slip at random, with a turncoat who ambushes replies.
 */
const files = import.meta.glob<string>('./first-edition/*.jsonl', { query: '?raw', import: 'default', eager: true });

export function firstEditionNight(name: string): { readonly text: string } {
  const text = files[`./first-edition/${name}.jsonl`];
  if (text === undefined) throw new Error(`There is no stored night ${name}.`);
  return { text };
}
