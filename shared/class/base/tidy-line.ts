import * as v from 'valibot';
import { tidyText } from '../../engine/room/names.ts';

/** The schema of a name or a title that somebody has typed. */
export const tidyLine = (longest: number) =>
  v.pipe(
    v.string(),
    v.maxLength(4 * longest),
    v.transform((raw) => tidyText(raw, longest)),
    v.string(),
  );
