/** A discussion of a moment from the class's own games. `discussion.ts` has the voting, which it shares with `vote`. */
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';

export type DiscussStep = StepBase<'discuss'>;

export const discuss: StepRules<DiscussStep> = { schema: stepSchema('discuss', {}) };
