/** The instructor's choices in the gradebook, its uploaded columns, and the marking of finished games. */
import type { MarksPart, GradebookDeclaration, MarksState, MarksInternalCommand, MarksDecision } from './types.ts';
import { done, refuse } from '../base/decision.ts';
import { logAsEvent, type OfType } from '../base/part.ts';
import { withChangeCounted, withGame } from '../evidence/portfolio.ts';
import { withItem, withEntry } from '../base/collections.ts';
import { workIn, NO_WORK, scopeKey } from '../evidence/evidence.ts';
import { uploadsIn, MAX_UPLOADS, type UploadHeading } from '../evidence/mark-pair.ts';
import { sameName } from '../../engine/room/names.ts';
import { uploadColumnId } from '../base/columns.ts';

export const gradebookPart: MarksPart<GradebookDeclaration> = {
  commands: {
    'grade-by': ({ marking }, { mark }) => (marking.gradeBy === mark ? done() : done({ type: 'graded-by', mark })),
  },
  internalCommands: {
    mark: ({ marking }, { session, found }) =>
      marking.games.get(session)?.marked === false ? done(...found, { type: 'marked', session }) : done(),
    'add-upload': decideUpload,
    'set-upload': decideUpload,
    excused(state, command) {
      if (state.deleted.has(command.who)) return refuse('unknown-student');
      return command.meeting < state.meeting && !command.mark ? refuse('changed-meanwhile') : done(command);
    },
    'legacy-graded': logAsEvent,
  },
  events: {
    'graded-by': ({ marking }, { mark }) => ({ marking: { ...marking, gradeBy: mark } }),
    'upload-set': ({ marking }, { upload }) => ({
      marking: withChangeCounted({ ...marking, uploads: withItem(marking.uploads ?? [], upload) }),
    }),
    marked({ marking }, { session }) {
      const game = marking.games.get(session);
      return { marking: game ? withGame(marking, session, game.scope, true) : marking };
    },
    excused({ portfolio, marking, term }, { meeting, who, activity, on, mark }) {
      const everyone = workIn(portfolio, { meeting });
      const work = everyone.get(who) ?? NO_WORK;
      const excused = withEntry(everyone, who, { ...work, excused: { ...work.excused, [activity]: on } });
      const ended = term.ended.map((one, i) => {
        const before = one.marks[who];
        if (i + 1 !== meeting || before === undefined) return one;
        const rest = { ...before };
        delete rest.allExcused;
        return { ...one, marks: { ...one.marks, [who]: { ...rest, ...mark } } };
      });
      return {
        portfolio: withEntry(portfolio, scopeKey({ meeting }), excused),
        term: { ...term, ended },
        marking: withChangeCounted(marking),
      };
    },
    'legacy-graded': ({ term }, { grades }) => ({ term: { ...term, legacyGrades: term.legacyGrades ?? grades } }),
  },
};

/** Titles must differ, because they name the columns in Moodle and Canvas. */
export function decideUpload(
  { marking }: MarksState,
  command: OfType<MarksInternalCommand, 'add-upload' | 'set-upload'>,
): MarksDecision {
  const uploads = uploadsIn(marking);
  const set = (upload: UploadHeading): MarksDecision =>
    uploads.some(({ id, title }) => id !== upload.id && sameName(title, upload.title))
      ? refuse('column-exists')
      : done({ type: 'upload-set', upload });
  if (command.type === 'set-upload') {
    const known = uploads.find(({ id }) => id === command.column);
    return known === undefined ? refuse('unknown-column') : set({ ...known, ...command.changes });
  }
  const number = (marking.uploads?.length ?? 0) + 1;
  if (number > MAX_UPLOADS) return refuse('too-many-columns');
  const { title, outOf } = command;
  return set({
    id: uploadColumnId(number),
    title,
    weight: 1,
    missingIsZero: false,
    ...(outOf !== undefined && { outOf }),
  });
}
