/** A player's letters, with an officer's rounds and a general's notebook. */
import { isRequest, type Letter } from '../../../shared/paxos/letters.ts';
import { unanswered } from '../../../shared/paxos/play/bots/general-bot.ts';
import type { Past } from '../../play/player-game.ts';
import { Correspondence as Letters } from '../../table/correspondence.svelte.ts';
import { notebookHistory } from '../boards/past-notebook-entries.ts';
import type { PlayerGame } from '../player-game.ts';
import { roundsOf } from './rounds.ts';

export class Correspondence extends Letters<Letter> {
  readonly #play: PlayerGame;
  readonly rounds = $derived.by(() => roundsOf(this.#play.view, this.isOpened));
  readonly history = $derived.by(() => notebookHistory(this.#play.notebooks));

  /** `opens`: letters open by themselves, requests one at a time and the others as they arrive. */
  constructor(play: PlayerGame, past: () => Past | null, opens = false) {
    super(play, past, {
      opens: (letter) => opens && !isRequest(letter),
      queue: () => (opens ? unanswered(play.view) : []),
    });
    this.#play = play;
  }
}
