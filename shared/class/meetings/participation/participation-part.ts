/** Who has taken part in which activity, which activities count, and the rules by which a meeting is marked. */
import type { MeetingsPart } from '../types.ts';
import type { ParticipationDeclaration } from './types.ts';
import { gamesCountingStatus, offerActivity } from './counting.ts';
import { countingAt, rulesOf, fullPortfolio } from '../steps/table.ts';
import { isGame, hasTurnout, countedAs, withoutActivity, isParticipationMarked, withMissedWork } from './turnout.ts';
import { refuse, done } from '../../base/decision.ts';
import { recordTicketOffer } from '../ticket/ticket-quiz.ts';
import { sittingOf } from '../sittings.ts';
import { scopeKey } from '../../evidence/evidence.ts';
import { evolvePortfolio, withChangeCounted } from '../../evidence/portfolio.ts';
import { mapped } from '../../base/collections.ts';

export const participationPart: MeetingsPart<ParticipationDeclaration> = {
  state: {},
  commands: {
    'count-activity'(state, { activity: named, on }, { protocol: { outline }, now }) {
      const { meeting, term, plan, closed = [] } = state;
      const current = named === 'game' ? gamesCountingStatus(state) : countingAt(state, now);
      const isOpen = current?.activity === named && !current.isPast;
      const earlier = isOpen ? undefined : [...closed].find(([one]) => one === named && !isGame(one));
      const activity = earlier?.[0] ?? current?.activity;
      if (activity !== named) return refuse('changed-meanwhile');
      if (term.counted?.[meeting]?.[activity] === on) return done();
      const counted = { type: 'activity-counted', meeting, activity, on } as const;
      const who = earlier?.[1] ?? rulesOf(plan.steps[plan.at]).activity?.expected(state) ?? [];
      // For games, `turnout` already records who missed them.
      if (!on || who.length === 0 || hasTurnout(activity)) return done(counted);
      const isLeftTicket = earlier !== undefined && activity === 'ticket';
      return done(
        counted,
        ...(isLeftTicket ? recordTicketOffer(outline, state, who) : offerActivity(state, activity, who)),
      );
    },
  },
  events: {
    'activity-closed'({ closed }, { activity, who }) {
      const expected = new Set([...(closed?.get(activity) ?? []), ...who]);
      return { closed: new Map(closed).set(activity, [...expected]) };
    },
    'counting-begun': ({ term, meeting }) => ({ term: { ...term, counted: { ...term.counted, [meeting]: {} } } }),
    'scheme-set'(state, { scheme }) {
      const schemes = { ...state.term.schemes, [sittingOf(state).meeting]: scheme ? { scheme } : {} };
      return { term: { ...state.term, schemes } };
    },
    'tickets-graded': ({ term }, { from }) => ({ term: { ...term, ticketsFrom: from } }),
    'activity-counted'({ term, portfolio, marking, turnout = [] }, event) {
      const { meeting, activity, on } = event;
      const counted = { ...term.counted, [meeting]: { ...term.counted?.[meeting], [activity]: on } };
      const kept = turnout.filter(
        (one) => countedAs(one.activity) === activity && scopeKey(one.scope) === scopeKey({ meeting }),
      );
      return {
        portfolio: on ? kept.reduce(evolvePortfolio, portfolio) : withoutActivity(portfolio, event),
        marking: withChangeCounted(marking),
        term: { ...term, counted },
      };
    },
    participated(state, event) {
      const { portfolio, marking, turnout = [], deleted, meeting } = state;
      // A game may end after one of its players was deleted.
      if (event.who.every((who) => deleted.has(who))) return {};
      const isTurnout = hasTurnout(event.activity);
      const isCurrent = scopeKey(event.scope) === scopeKey({ meeting });
      return {
        ...(isTurnout && isCurrent && { turnout: [...turnout, event] }),
        portfolio: isTurnout && !isParticipationMarked(state, event) ? portfolio : evolvePortfolio(portfolio, event),
        marking: withChangeCounted(marking),
      };
    },
  },
  follows: {
    stepped: (_, { afresh }) => (afresh ? { closed: undefined } : {}),
    'meeting-ended': (state) => ({
      portfolio: fullPortfolio({ ...state, portfolio: withMissedWork(state) }),
      turnout: undefined,
      closed: undefined,
    }),
    deleted: ({ turnout, closed }, { who }) => ({
      turnout: turnout?.filter((one) => !one.who.some((other) => who.includes(other))),
      closed: closed && mapped(closed, (all) => all.filter((one) => !who.includes(one))),
    }),
  },
};
