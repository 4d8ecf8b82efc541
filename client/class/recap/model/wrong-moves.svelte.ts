/** One student's wrong moves with their numbers and times. A recap has only their rules, so these are fetched on demand. */
import type { GameMoment } from '#shared/class/meetings/agenda/agenda.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import { protocolOfTopic } from '#shared/learning/questions/concepts.ts';
import { LiveQuery } from '../../base/fetched.svelte.ts';
import { offeredProtocols } from '#client/protocol.ts';
import type { ClassModel } from '../../base/class-model.svelte.ts';

/** Describes the wrong move with this `seq` in a recap's marks. Undefined until it is known, and for another student's. */
export type WrongMoveWords = (move: GameMoment) => string | undefined;

/** Call it during component initialisation. */
export function watchWrongMoves(model: ClassModel, meeting: number, studentOf: () => RecordId | null): WrongMoveWords {
  const protocols = offeredProtocols();
  const fetched = new LiveQuery(
    () => model.request('evidence', { scope: { meeting }, who: studentOf() ?? '' }),
    studentOf,
  );
  return ({ session, seq, seat }) => {
    for (const { source, concept } of fetched.answer?.evidence ?? []) {
      if (source.kind !== 'move' || source.rule === null || concept === null) continue;
      if (source.session === session && source.seq === seq && source.seat === seat)
        return protocolOfTopic(protocols, concept).full.value?.classWords?.move(source);
    }
    return undefined;
  };
}
