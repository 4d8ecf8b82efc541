/** Today's code doesn't import the code that serves earlier releases, except at these edges. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const ROOT = path.join(import.meta.dirname, '..', '..');

const EDGES: Readonly<Record<string, string>> = {
  // Requests come in.
  'shared/wire/schemas.ts': 'accepts the commands of older clients',
  'shared/wire/class-schemas.ts': 'accepts the class commands of older clients',
  'shared/paxos/room/settings-schema.ts': "accepts a version-1 lesson in a room's settings",
  'server/socket/handlers/assignment.ts': 'gives a version-1 client the lesson that it can play',
  'server/socket/handlers/instructor.ts': 'lets a version-1 client assign its lessons and fetch progress sheets',
  'shared/host/class/attempts.ts': "hides the player's script in version-1 homework",
  'shared/host/class/teaching.ts':
    "upgrades a stored plan at the first of today's commands, and pauses rooms for a poll",
  'shared/class/decide/class.ts': 'hands on the commands for rounds, the poll and progress sheets',
  'shared/class/decide/internal.ts': "hands on the plan's upgrade",
  'shared/class/decide/seats.ts': 'seats nobody during a poll',
  'shared/room/decide.ts': 'starts the next mission of the ladder',

  // Views go out.
  'shared/wire/class-view.ts': 'declares the fields that older clients read',
  'shared/wire/debrief.ts': "declares a poll's results",
  'shared/wire/wire.ts': 'declares the answer with progress sheets',
  'shared/host/class/class-views.ts': 'adds the old fields, and shows a stored plan as upgraded',
  'shared/host/class/class-rooms.ts': 'keeps rooms in step with a poll and with rounds',
  'server/socket/handlers/debrief.ts': "adds a poll's results to a debrief",
  'server/socket/handlers/class.ts': "hides instructors' own questions from older clients, in answers",
  'server/socket/handlers/marks.ts': "does the same in a student's work",
  'server/socket/subscriber.ts': 'does the same in pushed views',

  // Stored data is read.
  'shared/paxos/lessons/files/check.ts': 'reads version-1 lesson files',
  'shared/class/state/evolve.ts': 'folds the events of polls and progress sheets',
  'shared/class/marks/term-marks.ts': 'keeps the grades of old homework',
  'shared/host/class/student-activity.ts': 'keeps the grades of old meetings',

  // Paxos plugs old features in.
  'shared/paxos/hosted.ts': 'plays scripts, and supplies the ladder',
  'shared/paxos/class/teaching.ts': 'grades polls and fixed questions',

  // The page.
  'client/paxos/desk/Desk.svelte': 'shows a script, and asks fixed questions',
  'client/paxos/judge/LessonDebrief.svelte': 'lists the answers to fixed questions',
  'client/paxos/lessons/edit/LessonEditor.svelte': 'edits fixed questions',
  'client/paxos/class/seat-views.ts': 'follows scripts on the dashboard',
  'client/dashboard/gradebook/column-details.ts': 'exports the columns of the single grade',
  'client/dashboard/lessons/sheets-csv.ts': 'exports progress sheets',
};

const isCompat = (file: string): boolean => /^(shared|client)\/compat\//.test(file);

function importsCompat(file: string): boolean {
  const text = readFileSync(path.join(ROOT, file), 'utf8');
  return [...text.matchAll(/\b(?:from|import)\s*\(?\s*'(\.[^']+)'/g)].some(([, target = '']) =>
    isCompat(path.posix.join(path.posix.dirname(file), target)),
  );
}

test('only the listed edges import compat, and each of them still does', () => {
  const sources = ['client', 'server', 'shared'].flatMap((tree) =>
    readdirSync(path.join(ROOT, tree), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(ts|svelte)$/.test(file))
      .map((file) => `${tree}/${file.replaceAll(path.sep, '/')}`),
  );
  const importers = sources.filter((file) => !isCompat(file) && importsCompat(file));
  expect(importers.toSorted()).toEqual(Object.keys(EDGES).toSorted());
});
