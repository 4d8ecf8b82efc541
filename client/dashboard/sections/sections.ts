/** The sections that a dashboard offers, and the sitting that it suggests next. */
import type { Section, Sitting } from '../../../shared/class/model/sections.ts';
import type { DeskView, SittingView } from '../../../shared/wire/class-view.ts';
import { safeName } from '../../browser/save-file.ts';

export function ownSections({ sections = [], you }: Pick<DeskView, 'sections' | 'you'>): readonly Section[] {
  return sections.filter((one) => you?.sections?.includes(one) ?? true);
}

/** Null stands for every section. */
export function inSection<One extends { readonly section?: Section }>(
  all: readonly One[],
  section: Section | null,
): readonly One[] {
  return section === null ? all : all.filter((one) => one.section === section);
}

/** Keeps the files of different sections from replacing each other. */
export function fileSuffix(section: Section | null): string {
  return section === null ? '' : `-${safeName(section)}`;
}

export function hasHeld(sittings: readonly SittingView[], { meeting, section }: Sitting): boolean {
  return sittings.some((one) => one.held && one.meeting === meeting && [null, section].includes(one.section));
}

/** The meeting after the last one that this section has held. Null stands for the whole class. */
export function meetingDue(sittings: readonly SittingView[], section: Section | null): number {
  const held = sittings.filter((one) => one.held && (section === null || [null, section].includes(one.section)));
  return Math.max(0, ...held.map(({ meeting }) => meeting)) + 1;
}

/** The section that is furthest behind, and of those the one that met longest ago. */
export function suggestedSitting(view: Pick<DeskView, 'sections' | 'you' | 'sittings' | 'meeting'>): Sitting {
  const { sittings = [] } = view;
  const together = { meeting: view.meeting + 1, section: null };
  if (!view.you?.sections && sittings.every(({ section }) => section === null)) return together;
  const lastMet = ({ section }: Sitting): number => sittings.findLastIndex((one) => one.section === section);
  const due = ownSections(view).map((section) => ({ meeting: meetingDue(sittings, section), section }));
  return due.sort((a, b) => a.meeting - b.meeting || lastMet(a) - lastMet(b))[0] ?? together;
}
