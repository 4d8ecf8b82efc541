/** The golden states and digests were written when these fields of a class had other names. */
const NAMES_IN_FILES = {
  sitting: 'meeting',
  agenda: 'plan',
  pastAgendas: 'plans',
  taughtAgendas: 'taught',
  present: 'students',
  personCount: 'people',
  arrivalCount: 'arrived',
  ownerTokenHash: 'link',
  polls: 'asks',
  progressSheets: 'sheets',
  closedActivities: 'closed',
  games: 'played',
  gradebook: 'marking',
  topics: 'labels',
  termStart: 'start',
  nights: 'missions',
  agendaEdits: 'planEdits',
};

export const withNamesInFiles = (state) =>
  Object.fromEntries(Object.entries(state).map(([field, value]) => [NAMES_IN_FILES[field] ?? field, value]));
