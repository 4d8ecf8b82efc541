/** A spread carries a new field along unnoticed. These lists make whoever adds one check what "Add a class command" names. */
import { expect, test } from 'vitest';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { classSchemas } from '#shared/wire/class-schemas.ts';
import { code } from '#shared/wire/schemas.ts';
import { fieldsOf, unionMembers } from '../../../support/union-members.ts';

const sorted = (words) => words.trim().split(/\s+/).sort();

const STATE = `
  code name link linkFromPassphrase addedLinks team keyCorrections ticketKeys passphrase settings locked rehearsal trialEnds listedOnly linksOnly
  sections meeting sittings confirmedSitting plans taught labels upcoming schedule planEdits term students absent left deleted
  arrived rooms members round played expired missions battles scores tracksRules turnout closed lessons assignments drafts lastDraft start attempts
  attemptRooms unscored worksheets earlierWork quizzes warmUp namedWarmUps people portfolio shelves marking
  keepDays discussions tallies highlight plan standstills clockGaps asks sheets chronicles trails hands dealtWith tries overdue pins`;

const DESK = `
  role you otherSection team code name meetings planEdits meeting recess absent locked rehearsal settings
  marching students flagged lockedOut rooms unreadable damaged played lessons assignments drafts warmUp ticket sealed counting countables battles
  marking keeping warnings discussion highlight agenda roster records sections sittings linksOnly rosterOnly
  recoverable waitingAccounts lan stalled asks revisit sheets`;

test('every field of ClassState is on the list reviewed for ending a sitting and deleting a student', () => {
  expect(fieldsOf('shared/class/whole/types.ts', 'ClassState')).toEqual(sorted(STATE));
});

test('every field of DashboardView is on the list reviewed for what an assistant may see', () => {
  expect(fieldsOf('shared/wire/class-view.ts', 'DashboardView')).toEqual(sorted(DESK));
});

test.each([
  ['ClassCommand', 'classCommands', 'whole'],
  ['StudentCommand', 'studentCommands', 'meetings'],
])('every %s has a schema', (union, list, subject) => {
  const types = classSchemas(PROTOCOLS, code)[list].flatMap(({ entries: { type } }) => type.options ?? type.literal);
  expect([...new Set(types)].sort()).toEqual(unionMembers(`shared/class/${subject}/types.ts`, union, 'type'));
});
