/**
 * The log treats each sitting as a meeting of its own, so `ClassState.meeting` and stored scopes count sittings. People and
 * requests count meetings. The two numbers are the same until a meeting is held twice.
 */
import type { Sitting } from '../model/sections.ts';
import type { ClassState } from '../model/state.ts';

type Held = Pick<ClassState, 'meeting' | 'sittings'>;

export function sittingOf(state: Held, number = state.meeting): Sitting {
  return state.sittings?.[number - 1] ?? { meeting: number, section: null };
}
