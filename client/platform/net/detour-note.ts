/** Notes in the history entry which room or class this tab is on a detour from, so that the detour survives a reload. */
export interface Detour {
  readonly kind: 'room' | 'class';
  readonly code: string;
}

/** A detour expires, so that reloading a replay next week doesn't count as attending that week's meeting. */
const LASTS_MS = 3_600_000;

export function noteDetour(from: Detour | null): void {
  history.replaceState({ ...history.state, detour: from && { ...from, at: Date.now() } }, '');
}

export function notedDetour(): Detour | null {
  const { detour } = (history.state ?? {}) as { readonly detour?: (Detour & { readonly at: number }) | null };
  return detour && Date.now() - detour.at < LASTS_MS ? detour : null;
}
