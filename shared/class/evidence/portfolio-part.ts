/** The portfolio of evidence behind the marks, and which columns of the gradebook count. */
import { mapped, without } from '../base/collections.ts';
import { done } from '../base/decision.ts';
import { NEW_GRADEBOOK_STATE } from './mark-pair.ts';
import { withChangeCounted, evolvePortfolio, decideCountColumn } from './portfolio.ts';
import type { EvidencePart, PortfolioDeclaration } from './types.ts';

export const portfolioPart: EvidencePart<PortfolioDeclaration> = {
  state: { portfolio: new Map(), shelves: new Map(), marking: NEW_GRADEBOOK_STATE },
  commands: {
    'count-column': (state, command) => done(...decideCountColumn(state, command)),
  },
  events: {
    'column-counted'({ marking }, { column, on }) {
      const others = marking.leftOut.filter((one) => one !== column);
      return { marking: withChangeCounted({ ...marking, leftOut: on ? others : [...others, column] }) };
    },
    // A game may end after one of its players was deleted.
    observed: ({ portfolio, marking, deleted }, event) =>
      deleted.has(event.who)
        ? {}
        : { portfolio: evolvePortfolio(portfolio, event), marking: withChangeCounted(marking) },
  },
  follows: {
    // The dashboard's grid shows which question a student has reached, so pages must fetch it again.
    skipped: ({ marking }) => ({ marking: withChangeCounted(marking) }),
    deleted: ({ portfolio, trails }, { who }) => ({
      trails: trails && mapped(trails, (all) => without(all, who)),
      portfolio: mapped(portfolio, (work) => without(work, who)),
    }),
  },
};
