import type { Section, Sitting } from '#shared/class/base/sections.ts';
import type { DashboardView, SittingView } from '#shared/wire/class-view.ts';
import { safeName } from '#client/platform/browser/save-file.ts';

export function ownSections({ sections = [], you }: Pick<DashboardView, 'sections' | 'you'>): readonly Section[] {
  return sections.filter((one) => you?.sections?.includes(one) ?? true);
}

/** Null stands for every section. */
export function inSection<One extends { readonly section?: Section }>(
  all: readonly One[],
  section: Section | null,
): readonly One[] {
  return section === null ? all : all.filter((one) => one.section === section);
}

/** A file name suffix, so that the files of different sections don't overwrite each other. */
export function sectionFileSuffix(section: Section | null): string {
  return section === null ? '' : `-${safeName(section)}`;
}

export function hasHeldMeeting(sittings: readonly SittingView[], { meeting, section }: Sitting): boolean {
  return sittings.some((one) => one.held && one.meeting === meeting && [null, section].includes(one.section));
}

/** The meeting after the last one that this section has held. Null stands for the whole class. */
export function meetingDue(sittings: readonly SittingView[], section: Section | null): number {
  const held = sittings.filter((one) => one.held && (section === null || [null, section].includes(one.section)));
  return Math.max(0, ...held.map(({ meeting }) => meeting)) + 1;
}
