import type { SendCommand, PlayerGame } from '../play/player-game.svelte.ts';
import { Submission } from './submission.svelte.ts';

/** One Submission for each form name, so that a command stays pending while the table shows another form. */
export function submissionsFor(play: PlayerGame, act: SendCommand): (name: string) => Submission {
  const made = new Map<string, Submission>();
  return (name) => {
    const submission = made.get(name) ?? new Submission(play, act);
    made.set(name, submission);
    return submission;
  };
}
