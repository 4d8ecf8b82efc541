import { m } from '#messages';
import { listed } from '#client/ui/words/text.ts';

export function armiesWords(armies: readonly { readonly army: number }[]): string {
  const [army = 0, ...more] = armies.map((one) => one.army);
  return more.length === 0 ? m.seat_army({ army }) : m.seat_armies({ armies: listed([army, ...more].map(String)) });
}
