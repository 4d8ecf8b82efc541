/** The name of each kind of step. It is apart from the steps' modules, because phones show it too. */
import type { StepKind } from '#shared/class/meetings/agenda/agenda.ts';
import { m } from '#messages';

/** A key that is built from the kind would make phones load every message that begins with `plan_`. */
const NAMES: Readonly<Record<StepKind, () => string>> = {
  slides: m.plan_slides,
  vote: m.plan_vote,
  arrive: m.plan_arrive,
  brief: m.plan_brief,
  'warm-up': m.plan_warm_up,
  battles: m.plan_battles,
  missions: m.plan_missions,
  play: m.plan_play,
  discuss: m.plan_discuss,
  ticket: m.plan_ticket,
  end: m.plan_end,
};

export const agendaStepName = (kind: StepKind): string => NAMES[kind]();
