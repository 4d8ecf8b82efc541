/** One meeting in full, as the teaching team fetches it. Frames carry only its summary, because the projector gets them too. */
import type { Tallies } from '../class/meetings/discussion/discussion.ts';
import type { MeetingSummary } from '../class/meetings/meeting.ts';
import type { AgendaView } from '../class/meetings/agenda/agenda.ts';
import type { ClassQuestion } from '../class/base/questions.ts';
import type { Section } from '../class/base/sections.ts';
import type { ClassState } from '../class/whole/types.ts';
import type { Teacher } from '../class/people/team.ts';
import { talliesIn } from '../class/meetings/discussion/open-discussion.ts';
import { sittingOf, ticketSittings } from '../class/meetings/sittings.ts';
import type { Attendee } from '../class/marks/attendance.ts';
import type { PastReason } from '../class/meetings/discussion/reason.ts';
import { shownSteps } from '../class/meetings/agenda/shown-agenda.ts';

export type MeetingWithSteps = MeetingSummary & Pick<AgendaView, 'steps'>;

export interface PastVote extends Tallies {
  readonly number: number;
  readonly section: Section | null;
  /** The title that the instructor gave its step. */
  readonly title?: string;
  readonly question: ClassQuestion;
  /** Missing if the students whom the reader may see have written none. */
  readonly reasons?: readonly PastReason[];
}

/** A sitting that has ended, with the agenda that it had then. */
export interface PastSitting extends Pick<AgendaView, 'steps'> {
  readonly section: Section | null;
  /** In milliseconds since 1970. */
  readonly began: number;
}

export interface MeetingView extends MeetingWithSteps {
  /** The questions on which somebody voted. Those of the current sitting are listed once their answers are revealed. */
  readonly votes: readonly PastVote[];
  readonly sittings: readonly PastSitting[];
  /** The students whom the reader may see. Missing while the meeting is only prepared. */
  readonly students?: readonly Attendee[];
  /** How many of its games expired too long ago to be in the dashboard's `played`. */
  readonly unlistedGames: number;
  /** Somebody has begun its exit ticket, so every section gets those questions. */
  readonly ticketFixed: boolean;
}

/** An assistant with `sections` gets the results of only those sections' sittings. */
export function meetingView(state: ClassState, shown: MeetingWithSteps, sections: Teacher['sections']): MeetingView {
  const isIncluded = (sitting: number): boolean => {
    const { meeting, section } = sittingOf(state, sitting);
    return meeting === shown.number && (sections === null || sections.includes(section ?? ''));
  };
  const stepsAt = (sitting: number): AgendaView['steps'] => {
    const taught = state.taught?.get(sitting);
    return taught === undefined ? shown.steps : shownSteps(taught);
  };
  const sittings = state.term.ended.flatMap(({ began }, i) =>
    began === null || !isIncluded(i + 1)
      ? []
      : { section: sittingOf(state, i + 1).section, began, steps: stepsAt(i + 1) },
  );
  const tallies = talliesIn(state);
  const votes = state.discussions
    .filter(({ meeting, stage }) => isIncluded(meeting) && (meeting < state.meeting || stage === 'revealed'))
    .flatMap(({ number, meeting, question, step }) => {
      const { first = {}, second = {} } = tallies.get(number) ?? {};
      const { section } = sittingOf(state, meeting);
      const title = stepsAt(meeting).find(({ id }) => id === step)?.title;
      return Object.keys({ ...first, ...second }).length === 0
        ? []
        : { number, section, question, first, second, ...(title && { title }) };
    });
  const unlisted = [...state.expired.keys()]
    .flatMap((session) => state.marking.games.get(session)?.scope ?? [])
    .filter((scope) => 'meeting' in scope && isIncluded(scope.meeting));
  return {
    ...shown,
    votes,
    sittings,
    unlistedGames: unlisted.length,
    ticketFixed: ticketSittings(state, shown.number ?? 0).length > 0,
  };
}
