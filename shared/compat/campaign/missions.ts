/** When a class's missions are still the campaign from before the march. */
import { bareChangeFor, effectOf, type StepChange } from '../../class/decide/plan.ts';
import type { Go } from '../../class/model/commands.ts';
import type { DecisionContext } from '../../class/model/decision.ts';
import type { ClassState } from '../../class/model/state.ts';
import type { ClassProtocol } from '../../class/protocol.ts';

/** Null unless an older client sent this `go`, or the meeting has begun the old campaign. */
export function oldCampaignChange(
  protocol: ClassProtocol,
  state: ClassState,
  go: Go & { readonly oldCampaign?: true },
  context: DecisionContext,
): StepChange | null {
  const { plan, rooms, missions } = state;
  const effect = effectOf(plan, go, context.playing.size > 0);
  const hasBegun =
    plan.roads === undefined &&
    rooms.some((room) => missions.get(room)?.campaign && missions.get(room)?.road === undefined);
  // Paused games stay what they are, whoever pauses or resumes them.
  const isOld =
    effect === 'pause' || effect === 'resume' ? plan.roads === undefined : go.oldCampaign === true || hasBegun;
  return isOld ? bareChangeFor(protocol, state, go, context) : null;
}
