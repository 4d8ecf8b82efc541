/** Starts a game from a meeting's arrival step, without the instructor having to edit an agenda. */
import {
  BATTLE_AGENDAS,
  AGENDAS,
  presetAgendas,
  type AgendaView,
  type MeetingStep,
} from '#shared/class/meetings/agenda/agenda.ts';
import { hasSeats, type Outline } from '#shared/engine/game/outline.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { stepDigest, isSameAgenda, isUnstarted, preparedAgendas } from '../meeting-list.ts';
import { stepViewsOf } from '../steps/table.ts';
import type { MeetingContext } from './next-action.ts';

export const QUICK_GAMES = {
  battle: { kind: 'battles', minutes: null, optional: true, sets: true },
  story: { kind: 'battles', minutes: null, optional: true, story: true, sets: true },
  campaign: { kind: 'missions', minutes: null, optional: true },
  game: { kind: 'play', minutes: null, lesson: null },
  puzzle: { kind: 'warm-up', minutes: null },
} as const satisfies Readonly<Record<string, MeetingStep>>;

export type QuickGame = keyof typeof QUICK_GAMES;

/** The kinds of game that a class can play with this protocol. The first is the default. */
export function quickGamesOf(outline: Outline): readonly [QuickGame, ...QuickGame[]] {
  if (!hasSeats(outline)) return ['puzzle'];
  const campaign = outline.nights ? (['campaign'] as const) : [];
  return outline.hasCunning
    ? ['battle', ...(outline.story ? (['story'] as const) : []), ...campaign]
    : ['game', ...campaign];
}

const untimed = (kind: 'arrive' | 'discuss' | 'ticket' | 'end'): MeetingStep => ({ kind, minutes: null });
/** A game that doesn't count needs no exit ticket. */
const quickAgenda = (game: MeetingStep): readonly MeetingStep[] => [
  untimed('arrive'),
  game,
  untimed('discuss'),
  ...('optional' in game ? [] : [untimed('ticket')]),
  untimed('end'),
];

export const isQuickAgenda = (steps: readonly MeetingStep[]): boolean =>
  Object.values(QUICK_GAMES).some((game) => isSameAgenda(quickAgenda(game), steps));

/** Whether the class is at the game step of a short agenda, whose remaining steps are optional. */
export const isInQuickGame = ({ steps, at }: AgendaView): boolean => at === 1 && isQuickAgenda(steps);

/** Whether students are arriving for a meeting that hasn't begun. */
export function isAwaitingStudents(view: DashboardView): boolean {
  const [first] = view.agenda.steps;
  return isUnstarted(view) && first !== undefined && stepViewsOf(first).showsCode === true;
}

/** Whether replacing the agenda loses nothing: it is as it was prepared, and no other section has been taught from it. */
export function isAgendaUntouched({ view, protocol: { outline, lecture } }: Omit<MeetingContext, 'model'>): boolean {
  const { steps } = view.agenda;
  if (view.sittings?.some(({ held, meeting }) => held && meeting === view.meeting)) return false;
  const prepared = [
    ...Object.values(AGENDAS),
    ...Object.values(BATTLE_AGENDAS),
    ...presetAgendas(outline),
    ...preparedAgendas(outline, view.meetings.slice(0, view.meeting - 1)),
    lecture?.sequel?.steps() ?? [],
  ];
  return isQuickAgenda(steps) || prepared.some((agenda) => isSameAgenda(agenda, steps));
}

/** Whether this is a new class's first meeting, with the agenda that every class starts with. */
export function isDefaultMeeting({ meeting, meetings, agenda, sittings }: DashboardView): boolean {
  const isNew = meeting === 1 && !meetings[0]?.topic && !sittings?.some(({ held }) => held);
  return isNew && isSameAgenda(BATTLE_AGENDAS[50], agenda.steps);
}

/** Whether to offer "play or teach" in place of the agenda bar, until the instructor chooses or edits the agenda. */
export const offersPlayOrTeach = (meeting: MeetingContext): boolean =>
  isAwaitingStudents(meeting.view) && meeting.model.may('co-instructor') && isAgendaUntouched(meeting);

export function agendaWithGame(
  game: QuickGame,
  meeting: Omit<MeetingContext, 'model'>,
  newId: () => string,
): readonly MeetingStep[] {
  const { steps } = meeting.view.agenda;
  const [arrival, second] = steps;
  if (arrival === undefined || (second && stepDigest(second) === stepDigest(QUICK_GAMES[game]))) return steps;
  if (isAgendaUntouched(meeting))
    return quickAgenda(QUICK_GAMES[game]).map((step, at) => ({ ...step, id: at === 0 ? arrival.id : newId() }));
  return [arrival, { ...QUICK_GAMES[game], id: newId() }, ...steps.slice(1)];
}

/** The seats in a room of this game, and the rooms that this many students need. */
export function roomsNeededFor(game: QuickGame, outline: Outline, students: number): { size: number; rooms: number } {
  const size = (
    game === 'story' && outline.story ? outline.story.seats : outline.seats(defaultSettings(outline).armies)
  ).length;
  return { size, rooms: Math.ceil(students / size) };
}
