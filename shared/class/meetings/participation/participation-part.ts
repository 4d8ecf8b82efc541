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
      const { sitting, term, agenda, closedActivities = [] } = state;
      const current = named === 'game' ? gamesCountingStatus(state) : countingAt(state, now);
      const isOpen = current?.activity === named && !current.isPast;
      const earlier = isOpen ? undefined : [...closedActivities].find(([one]) => one === named && !isGame(one));
      const activity = earlier?.[0] ?? current?.activity;
      if (activity !== named) return refuse('changed-meanwhile');
      if (term.counted?.[sitting]?.[activity] === on) return done();
      const counted = { type: 'activity-counted', meeting: sitting, activity, on } as const;
      const who = earlier?.[1] ?? rulesOf(agenda.steps[agenda.at]).activity?.expected(state) ?? [];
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
    'activity-closed'({ closedActivities }, { activity, who }) {
      const expected = new Set([...(closedActivities?.get(activity) ?? []), ...who]);
      return { closedActivities: new Map(closedActivities).set(activity, [...expected]) };
    },
    'counting-begun': ({ term, sitting }) => ({ term: { ...term, counted: { ...term.counted, [sitting]: {} } } }),
    'scheme-set'(state, { scheme }) {
      const schemes = { ...state.term.schemes, [sittingOf(state).meeting]: scheme ? { scheme } : {} };
      return { term: { ...state.term, schemes } };
    },
    'tickets-graded': ({ term }, { from }) => ({ term: { ...term, ticketsFrom: from } }),
    'activity-counted'({ term, portfolio, gradebook, turnout = [] }, event) {
      const { meeting, activity, on } = event;
      const counted = { ...term.counted, [meeting]: { ...term.counted?.[meeting], [activity]: on } };
      const kept = turnout.filter(
        (one) => countedAs(one.activity) === activity && scopeKey(one.scope) === scopeKey({ meeting }),
      );
      return {
        portfolio: on ? kept.reduce(evolvePortfolio, portfolio) : withoutActivity(portfolio, event),
        gradebook: withChangeCounted(gradebook),
        term: { ...term, counted },
      };
    },
    participated(state, event) {
      const { portfolio, gradebook, turnout = [], deleted, sitting } = state;
      // A game may end after one of its players was deleted.
      if (event.who.every((who) => deleted.has(who))) return {};
      const isTurnout = hasTurnout(event.activity);
      const isCurrent = scopeKey(event.scope) === scopeKey({ meeting: sitting });
      return {
        ...(isTurnout && isCurrent && { turnout: [...turnout, event] }),
        portfolio: isTurnout && !isParticipationMarked(state, event) ? portfolio : evolvePortfolio(portfolio, event),
        gradebook: withChangeCounted(gradebook),
      };
    },
  },
  follows: {
    stepped: (_, { afresh }) => (afresh ? { closedActivities: undefined } : {}),
    'meeting-ended': (state) => ({
      portfolio: fullPortfolio({ ...state, portfolio: withMissedWork(state) }),
      turnout: undefined,
      closedActivities: undefined,
    }),
    deleted: ({ turnout, closedActivities }, { who }) => ({
      turnout: turnout?.filter((one) => !one.who.some((other) => who.includes(other))),
      closedActivities: closedActivities && mapped(closedActivities, (all) => all.filter((one) => !who.includes(one))),
    }),
  },
};
