/** A spread carries a new field along unnoticed. These lists make whoever adds one check what "Add a class command" names. */
import { expect, test } from 'vitest';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { classSchemas } from '#shared/wire/class-schemas.ts';
import { code } from '#shared/wire/schemas.ts';
import { fieldsOf, unionMembers } from '../../../support/union-members.ts';

const sorted = (words) => words.trim().split(/\s+/).sort();

const STATE = `
  code name ownerTokenHash linkFromPassphrase addedLinks team keyCorrections ticketKeys passphrase settings locked rehearsal
  trialEnds past listedOnly linksOnly sections sitting sittings confirmedSitting pastAgendas taughtAgendas topics upcoming schedule
  agendaEdits term present absent left deleted arrivalCount rooms members round games expired results nights battles scores tracksRules
  turnout closedActivities lessons assignments drafts lastDraft termStart attempts attemptRooms unscored worksheets earlierWork
  quizzes warmUp namedWarmUps personCount portfolio shelves gradebook keepDays discussions tallies highlight agenda standstills
  clockGaps polls progressSheets chronicles trails hands dealtWith tries overdue joining`;

const DASHBOARD = `
  role you otherSection team code name meetings planEdits meeting recess absent locked rehearsal settings
  marching students unclear turnedAway lockedOut rooms unreadable damaged played lessons assignments drafts warmUp ticket sealed counting countables battles
  marking keeping warnings discussion highlight agenda roster records sections sittings joining
  recoverable course waitingAccounts lan stalled asks revisit sheets`;

test('every field of ClassState is on the list reviewed for ending a sitting and deleting a student', () => {
  expect(fieldsOf('shared/class/whole/types.ts', 'ClassState')).toEqual(sorted(STATE));
});

test('every field of DashboardView is on the list reviewed for what an assistant may see', () => {
  expect(fieldsOf('shared/wire/class-view.ts', 'DashboardView')).toEqual(sorted(DASHBOARD));
});

test.each([
  ['ClassCommand', 'classCommands', 'whole'],
  ['StudentCommand', 'studentCommands', 'meetings'],
])('every %s has a schema', (union, list, subject) => {
  const types = classSchemas(PROTOCOLS, code)[list].flatMap(({ entries: { type } }) => type.options ?? type.literal);
  expect([...new Set(types)].sort()).toEqual(unionMembers(`shared/class/${subject}/types.ts`, union, 'type'));
});
