/** What the reader has chosen in a recap, and its form in the address. A student appears there only as the id of their record. */
import type { RecordId } from '#shared/class/base/people.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import type { RecapView } from '#shared/wire/recap-view.ts';
import type { RECAP_FIELDS } from '../../base/recap-path.ts';
import { gameAt, targetOfMark, type RecapTarget } from './target.ts';

export interface RecapChoices {
  readonly student: RecordId | null;
  readonly concept: Concept | null;
  readonly showsStopped: boolean;
  readonly picture: 'board' | 'diagram';
  readonly target: RecapTarget | null;
}

type Field = (typeof RECAP_FIELDS)[number];

/** Null for a field that the address leaves out. */
export function fieldsOf(choices: RecapChoices): Readonly<Record<Field, string | null>> {
  const { student, concept, showsStopped, picture, target } = choices;
  return {
    student,
    concept,
    marks: showsStopped ? 'all' : null,
    game: target?.session ?? null,
    at: target?.seq?.toString() ?? null,
    stopped: target?.stopped?.seat ?? null,
    hide: target?.isVeiled ? '1' : null,
    picture: picture === 'board' ? null : picture,
  };
}

/** It ignores a student or a concept that the recap doesn't have. The game may be one that it lacks. */
export function choicesIn(
  field: (name: Field) => string | null,
  recap: Pick<RecapView, 'games' | 'names'>,
  concepts: readonly Concept[],
): RecapChoices {
  const session = field('game');
  const seq = /^\d{1,9}$/.test(field('at') ?? '') ? Number(field('at')) : undefined;
  const position = session === null ? null : { session, ...(seq !== undefined && { seq }) };
  const target = position && (stoppedMoveAt(recap, position, field('stopped')) ?? position);
  return {
    student: Object.keys(recap.names).find((record) => record === field('student')) ?? null,
    concept: concepts.find((concept) => concept === field('concept')) ?? null,
    showsStopped: field('marks') === 'all',
    picture: field('picture') === 'diagram' ? 'diagram' : 'board',
    target: target && { ...target, ...(field('hide') !== null && { isVeiled: true }) },
  };
}

function stoppedMoveAt(
  recap: Pick<RecapView, 'games'>,
  { session, seq }: RecapTarget,
  seat: string | null,
): RecapTarget | undefined {
  const game = gameAt(recap, session);
  const { instance } = splitInstanceId(session);
  const mark = game?.marks.find(
    (one) => one.kind === 'stopped' && one.seq === seq && one.seat === seat && (one.instance ?? null) === instance,
  );
  return game && mark && targetOfMark(game, mark);
}
