/** Today's code doesn't import the code that serves earlier releases, except at these edges. */
import { expect, test } from 'vitest';
import { importsIn, isCompat } from '../../tools/imports.ts';

const EDGES: Readonly<Record<string, string>> = {
  // Requests come in, and answers go out.
  'shared/wire/schemas.ts': 'accepts the commands of older clients',
  'shared/wire/wire.ts': 'declares the answer with progress sheets',
  'server/socket/handlers/older-clients.ts': "wraps today's handlers",
  'shared/host/room/room.ts': "decides a room's commands, with the ladder of missions and hunches",
  'shared/host/class/teaching.ts': "decides the instructor's commands, with rounds and the poll",
  'shared/host/class/classroom.ts': "decides students' commands, adds old fields to views, and lets polls pause rooms",
  'shared/host/class/attempts.ts': 'opens and scores version-1 homework',

  // Stored data is read.
  'shared/host/class/snapshots.ts': 'folds a stored log, with its polls and progress sheets',
  'shared/host/class/class-log.ts': "folds new events in the same way, and decides the server's own commands",
  'shared/host/class/class-names.ts': 'keeps the sections of stored students who are in several groups',
  'shared/host/class/game-marker.ts': 'marks the replies to fixed questions',
  'shared/host/class/term-keeper.ts': 'supplies old grades to the gradebook',
  'shared/host/host.ts': 'stores old grades before retention deletes their games',

  // Paxos plugs version-1 lessons, the ladder and its old campaign in.
  'shared/protocols/paxos/hosted.ts': 'plays scripts and the old campaign, and supplies the ladder',
  'shared/protocols/paxos/march/hosted.ts': "plays the march's first edition",
  'shared/protocols/paxos/index.ts': "marks the old campaign's nights",
  'shared/protocols/paxos/lessons/files/check.ts': 'reads version-1 lesson files',
  'shared/protocols/paxos/room/settings-schema.ts': "accepts a version-1 lesson in a room's settings",

  // The page.
  'client/protocols/paxos/desk/Desk.svelte': 'asks fixed questions',
  'client/protocols/paxos/desk/agenda.ts': 'follows a script',
  'client/protocols/paxos/march/table.ts': "follows a night of the march's first edition",
  'client/protocols/paxos/march/seat/Seat.svelte': "shows that edition's ambushes and rules",
  'client/protocols/paxos/judge/LessonDebrief.svelte': 'lists the answers to fixed questions',
  'client/protocols/paxos/lessons/edit/LessonEditor.svelte': 'edits fixed questions',
  'client/protocols/paxos/class/seat-views.ts': 'follows scripts on the dashboard',
  'client/class/dashboard/gradebook/column-details.ts': 'exports the columns of the single grade',
  'client/class/dashboard/term/MarksTab.svelte': 'offers stored progress sheets',
};

test('only the listed edges import compat, and each of them still does', () => {
  const edges = importsIn('client', 'server', 'shared').filter(([from, to]) => !isCompat(from) && isCompat(to));
  expect(new Set(edges.map(([from]) => from))).toEqual(new Set(Object.keys(EDGES)));
});
