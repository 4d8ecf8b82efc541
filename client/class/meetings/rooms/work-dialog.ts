import { getContext, setContext, type Component } from 'svelte';
import type { Scope } from '#shared/class/base/activities.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import type { DashboardProps } from '../../base/class-model.svelte.ts';

type WorkDialog = Component<
  DashboardProps & { student: { record: RecordId; name: string }; scope: Scope; onclose: () => void }
>;

const WORK_DIALOG = Symbol('work dialog');

/** The dialog with a student's moves and answers builds on the rooms' parts, so the dashboard hands it down to them. */
export function provideWorkDialog(dialog: WorkDialog): void {
  setContext(WORK_DIALOG, dialog);
}

export const workDialog = (): WorkDialog => getContext(WORK_DIALOG);
