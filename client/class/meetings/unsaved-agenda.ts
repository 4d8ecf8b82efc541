/** The changes to a class's agenda that this browser keeps until they are saved. */
import * as v from 'valibot';
import { isSame, mergeSteps } from '#shared/class/meetings/agenda/concurrent-edits.ts';
import type { AgendaFile } from '#shared/class/material/agenda-file.ts';
import type { AgendaView } from '#shared/class/meetings/agenda/agenda.ts';
import { STEP_KINDS } from '#shared/class/meetings/steps/table.ts';
import { StoredDraft } from '../../platform/browser/stored-draft.svelte.ts';
import type { MeetingKey } from '#shared/class/meetings/meeting.ts';

type Steps = AgendaView['steps'];

/** `base`: the class's steps when the draft was last edited. `file`: what a loaded file brings besides its steps. */
export interface AgendaEdits {
  readonly base: Steps;
  readonly steps: Steps;
  readonly file?: Omit<AgendaFile, 'steps'> | undefined;
}

const STEPS = v.array(v.object({ id: v.string(), kind: v.picklist(STEP_KINDS) }));
const EDITS = v.object({ base: STEPS, steps: STEPS });

const editsAt = (path: string): StoredDraft<AgendaEdits> =>
  new StoredDraft(`plan-draft/${path}`, (value) => v.is(EDITS, value));

export const storedEdits = (code: string, meeting: MeetingKey): StoredDraft<AgendaEdits> =>
  editsAt(`${code}/${meeting}`);

/** Earlier releases kept one draft for a class, which belongs to its current meeting. */
export function adoptEarlierDraft(code: string, current: MeetingKey): void {
  const earlier = editsAt(code);
  const own = storedEdits(code, current);
  if (earlier.value !== null && own.value === null) {
    own.value = earlier.value;
    earlier.value = null;
  }
}

/** The meeting that is being rehearsed. Null if an earlier release began the rehearsal. */
export const rehearsedMeeting = (code: string): StoredDraft<MeetingKey> =>
  new StoredDraft(`rehearsed-meeting/${code}`, (value) => typeof value === 'string' || typeof value === 'number');

/** The steps with which a rehearsal began. */
export const rehearsedSteps = (code: string): StoredDraft<Steps> =>
  new StoredDraft(`rehearsed-plan/${code}`, (value) => v.is(STEPS, value));

/** Copies a rehearsal's agenda changes into the real class's draft, alongside any unsaved changes already there. */
export function copyRehearsalEdits(rehearsal: string, real: string, steps: Steps, protocol: string): void {
  const begun = rehearsedSteps(rehearsal);
  const meeting = rehearsedMeeting(rehearsal);
  const draft = meeting.value === null ? editsAt(real) : storedEdits(real, meeting.value);
  const base = begun.value;
  const waiting = draft.value;
  begun.value = null;
  meeting.value = null;
  if (base === null || isSame(base, steps)) return;
  draft.value =
    waiting === null
      ? { base, steps, file: { protocol, lessons: [] } }
      : { ...waiting, steps: mergeSteps(base, steps, waiting.steps).steps };
}
