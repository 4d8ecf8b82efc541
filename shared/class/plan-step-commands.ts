/** Expands a step of the plan into commands that the instructor could also give one by one. */
import { lessonWith } from '../lessons/built-in.ts';
import { settingsOf } from '../lessons/settings-of.ts';
import { defaultSettings } from '../room/settings.ts';
import type { ClassCommand } from './commands.ts';
import { needsRooms, returnOfDrafted } from './missions.ts';
import { nextGame } from './plan.ts';
import { askThatIsOn, type ClassState } from './state.ts';
import { protocolIdOf } from '../protocols.ts';

/** The commands run in this order, and a refused one is skipped. `playing`: a game is running in some room. */
export function commandsFor(state: ClassState, to: number, playing: boolean): readonly ClassCommand[] {
  const asked: readonly ClassCommand[] = askThatIsOn(state) === null ? [] : [{ type: 'thaw' }];
  const seat: ClassCommand = { type: 'seat', all: false };
  switch (state.plan.steps[to]?.kind) {
    case 'sit':
      return [...asked, ...(playing ? [] : [...undraft(state), ...lessonAt(state, to)]), seat];
    case 'play':
      return [
        ...asked,
        ...(playing ? [] : [...undraft(state), ...newRound(state, true), ...lessonAt(state, to)]),
        seat,
      ];
    case 'missions':
      // Each room rotates its own seats, and takes in latecomers, as its next mission starts.
      return [...asked, ...(playing ? [] : newRound(state, false)), ...(needsRooms(state) ? [seat] : [])];
    case 'ask':
      return [...asked, ...(state.rooms.length === 0 ? [] : [{ type: 'freeze', rooms: state.rooms } as const])];
    case 'arrive':
    case 'brief':
    case 'warm-up':
    case 'discuss':
    case 'ticket':
    case 'look-back':
    case 'end':
    case undefined:
      return asked;
  }
}

/** Gives a place back to the students who still command the red army because the missions ended on its night. */
function undraft(state: ClassState): readonly ClassCommand[] {
  return state.rooms.flatMap((room): readonly ClassCommand[] => {
    const back = returnOfDrafted(state, room);
    return back === null ? [] : [{ type: 'move', ...back }];
  });
}

/** Starts the next round, if the current round has been played. */
function newRound({ played, round }: ClassState, rotate: boolean): readonly ClassCommand[] {
  const isPlayed = played.some((one) => one.round === round && one.assignment === undefined);
  return isPlayed ? [{ type: 'next-round', rotate }] : [];
}

/** The rooms get the lesson of the next game, unless they have it already. */
function lessonAt({ plan, lessons, settings }: ClassState, from: number): readonly ClassCommand[] {
  const id = nextGame(plan, from)?.lesson;
  if (id === null) {
    const { lesson, level } = settings.room;
    if (lesson === undefined && level === 'guided') return [];
    const room = { ...defaultSettings(settings.room), armies: settings.room.armies, level: 'guided' } as const;
    return [{ type: 'settle', settings: { ...settings, room } }];
  }
  if (id === undefined || settings.room.lesson?.id === id) return [];
  const own = lessons.get(id);
  const lesson = own ?? lessonWith(id);
  if (lesson === null || protocolIdOf(lesson) !== protocolIdOf(settings.room)) return [];
  return [{ type: 'settle', settings: { ...settings, room: settingsOf(lesson, own !== undefined) } }];
}
