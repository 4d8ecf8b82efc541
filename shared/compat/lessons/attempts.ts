/** Homework on version-1 lessons, which a client of that version also gets in place of today's built-in ones. */
import type { Assignment } from '../../class/model/homework.ts';
import { Attempts, type AttemptGame, type AttemptRequest } from '../../host/class/attempts.ts';
import { SCENES_SINCE } from '../wire/versions.ts';
import { assignedScriptFor } from './built-in.ts';
import { withoutScript } from './format.ts';

export class AttemptsWithScripts extends Attempts {
  protected override gameFor(request: AttemptRequest, assignment: Assignment | null): AttemptGame | null {
    const { version, role } = request;
    const script = assignedScriptFor(version, assignment);
    const game = script ? { lesson: script, isSent: false, script } : super.gameFor(request, assignment);
    if (game === null) return null;
    // A client that has today's built-in lessons must be sent an earlier one like a custom lesson.
    const isSent = game.isSent || (version >= SCENES_SINCE && game.lesson.scene === undefined);
    return { ...game, lesson: withoutScript(game.lesson, role), isSent };
  }
}
