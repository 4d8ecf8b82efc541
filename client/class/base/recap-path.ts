import type { Sitting } from '#shared/class/base/sections.ts';

/** The fields of the dashboard's address that say what the reader has chosen in a recap. */
export const RECAP_FIELDS = ['student', 'concept', 'marks', 'game', 'at', 'stopped', 'hide', 'picture'] as const;

/** The path of a meeting's recap. It opens on this section's latest sitting. */
export function recapPath(code: string, { meeting, section }: Sitting): string {
  const query = new URLSearchParams({ tab: 'meetings', meeting: String(meeting), ...(section && { section }) });
  return `/desk/${code}?${query.toString()}`;
}
