/** The agenda as it is being edited. It is stored in the browser, and follows the changes that are saved elsewhere. */
import {
  isSame,
  stepKeyOf,
  mergeSteps,
  withCurrentStep,
  assignStepIds,
} from '#shared/class/meetings/agenda/concurrent-edits.ts';
import { digestOf } from '#shared/class/base/digest.ts';
import { faultInAgenda, lessonsIn, type AgendaFault, type AgendaFile } from '#shared/class/material/agenda-file.ts';
import type { AgendaView } from '#shared/class/meetings/agenda/agenda.ts';
import type { BaseProtocols } from '#shared/full-protocol.ts';
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { StoredDraft } from '#client/platform/browser/stored-draft.svelte.ts';
import type { ClassModel } from '../../base/class-model.svelte.ts';
import type { AgendaEdits } from '../unsaved-agenda.ts';
import { newId } from '#client/platform/net/new-id.ts';
import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';

type Steps = AgendaView['steps'];

/** The stored edits on top of the class's agenda as it is now. */
export function agendaDraftOf(protocols: BaseProtocols, stored: StoredDraft<AgendaEdits>, view: DashboardView) {
  const { agenda } = view;
  const { base, steps: mine, file } = stored.value ?? { base: agenda.steps, steps: agenda.steps };
  const { steps: merged, conflicts } = mergeSteps(base, mine, agenda.steps);
  const steps = withCurrentStep(merged, agenda);
  const protocol = file?.protocol ?? protocolIdOf(view.settings.room);
  const brought = lessonsIn(steps, file?.lessons ?? []);
  const lessons = [
    ...view.lessons.filter(({ id }) => !file?.lessons.some((one) => one.id === id)),
    ...(file?.lessons ?? []),
  ];

  return {
    steps,
    conflicts,
    protocol,
    brought,
    lessons,
    isChanged: !isSame(steps, agenda.steps) || brought.length > 0 || protocol !== protocolIdOf(view.settings.room),
    /** While there are conflicts, an edit keeps the old base, so they remain until `resolve` is called. */
    edit(edited: Steps): void {
      const isUndone = file === undefined && isSame(edited, agenda.steps);
      stored.value = isUndone ? null : { base: conflicts.length > 0 ? base : agenda.steps, steps: edited, file };
    },
    resolve(side: 'mine' | 'theirs'): void {
      const chosen = side === 'mine' ? steps : mergeSteps(base, agenda.steps, mine).steps;
      stored.value = { base: agenda.steps, steps: chosen, file };
    },
    load: ({ steps: loaded, ...rest }: AgendaFile) =>
      (stored.value = { base: agenda.steps, steps: assignStepIds(loaded, agenda, newId), file: rest }),
    fault: (): AgendaFault | null => faultInAgenda(protocols, distinct(steps, agenda), protocol, lessons),
    /** Saving restores a meeting that has been removed meanwhile. */
    async save(model: ClassModel, { key, topic }: MeetingSummary): Promise<Refused | null> {
      const sent = stored.value;
      for (const lesson of brought) {
        const refusal = await model.teach({ type: 'keep-lesson', lesson });
        if (refusal !== null) return refusal;
      }
      const saved = distinct(steps, agenda);
      const refusal = await model.teach(
        view.meetings.some((one) => one.key === key)
          ? { type: 'set-steps', meeting: key, steps: saved, protocol, replaces: digestOf(agenda.steps) }
          : { type: 'add-meeting', id: String(key), topic, steps: saved, protocol },
      );
      // Anything typed while the save was in flight remains a draft.
      const now = stored.value;
      if (refusal === null) stored.value = now === null || isSame(now, sent) ? null : { base: saved, steps: now.steps };
      return refusal;
    },
  };
}

/** Gives a new id to any step kept from a replaced agenda whose id clashes with a step of the new agenda. */
function distinct(steps: Steps, agenda: AgendaView): Steps {
  const isTaken = (step: Steps[number]) =>
    agenda.steps.some((one) => one.id === step.id && stepKeyOf(one) !== stepKeyOf(step));
  return steps.map((step) => (isTaken(step) ? { ...step, id: newId() } : step));
}
