/** Each state of a page is checked in one size, theme and language. The long run checks it in all of them. */
import { isLong } from '../../support/seeds.ts';

/** True under `npm run verify -- --long`, and under `npm run screens`, which needs a screenshot of everything. */
const isExhaustive = isLong || process.env['SCREENS'] === '1';

/** The variants in which to check a state. The state's name picks one, so different states cover different variants. */
export function variantsFor<Variant>(state: string, all: readonly Variant[]): readonly Variant[] {
  if (isExhaustive) return all;
  const hash = Buffer.from(state).reduce((sum, byte) => sum + byte, 0);
  return all.filter((_, i) => i === hash % all.length);
}
