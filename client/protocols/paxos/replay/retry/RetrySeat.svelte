<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { actIn } from '#shared/protocols/paxos/lessons/decisions.ts';
  import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import { protocol } from '#shared/protocols/paxos/protocol.ts';
  import {
    eventsOf,
    solutionFor,
    isCorrectRetry,
    hintsAgainst,
    type RetryAttempt,
  } from '#shared/protocols/paxos/replay/retry.ts';
  import { LivePlayerGame } from '#client/game/model/live-player-game.svelte.ts';
  import type { MoveRetry } from '#client/game/seat/desk-props.ts';
  import SeatBar from '#client/game/seat/SeatBar.svelte';
  import { m } from '#messages';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import Page from '#client/ui/parts/Page.svelte';
  import { hintWords, ruleExplanation } from '#client/ui/words/explanations.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import Desk from '../../desk/Desk.svelte';
  import { helpWords, whyRightWords } from '../../lessons/decision-words.ts';
  import type { PlayerGame } from '../../player-game.ts';
  import { adviceWords } from '../../words/advice.ts';
  import { letterWords } from '../../words/letters.ts';
  import type { RetryTask } from './tasks.ts';

  /** The player's seat as it was just before one mistake. Nothing is sent: a move is judged here, and drawn once it is right. */
  interface Props {
    task: RetryTask;
    /** Called when the player has found a right move without being shown it. */
    onsolved: () => void;
    /** Snippets for the page's menu, for above the board, and for the desk once the move has been corrected. */
    menu: Snippet;
    top: Snippet;
    next: Snippet;
  }
  let { task, onsolved, menu, top, next }: Props = $props();

  // A different task creates a new component.
  const { log, mistake, names } = untrack(() => task);
  const { command, remarks } = mistake;
  const solution = solutionFor(log, mistake);
  provideCast(
    () => log.header,
    () => names,
  );

  const live = gameBefore();
  const play = live as unknown as PlayerGame;
  /** A separate copy of the view from before the move, because explanations use only what the player had seen by then. */
  const { view } = gameBefore() as unknown as PlayerGame;
  const decision = actIn(command, view);

  let said = $state.raw<{ words: () => string; isOver: boolean } | null>(null);

  /** Rebuilds the game up to the mistake. It uses the exam level, at which the desk offers no hints unless asked. */
  function gameBefore(): LivePlayerGame {
    const game = new LivePlayerGame({ ...log.header, level: 'exam' }, log.seat, protocol);
    game.take(log.events.slice(0, mistake.count));
    return game;
  }

  /** Accepts any refusal where a refusal is right. The stamp quotes the notebook, which an earlier mistake may have spoilt. */
  function meant(move: PlayerCommand): PlayerCommand {
    if (move.type !== 'answer' || solution?.type !== 'answer' || move.re !== solution.re) return move;
    return move.reply?.kind === 'reject' && solution.reply?.kind === 'reject' ? solution : move;
  }

  function attempt(move: RetryAttempt): void {
    // One tap may make several moves, and the first decides.
    if (said?.isOver) return;
    if (!isCorrectRetry(log, mistake, move)) {
      said = { words: command.type === 'answer' ? m.retry_missed_letter : m.retry_missed, isOver: false };
      return;
    }
    onsolved();
    const reason = (): string => sentences([m.retry_right(), remarks[0] && ruleExplanation(remarks[0].rule, 'why')]);
    finish(move, () => (move !== 'nothing' && whyRightWords(move, view)) || reason());
  }

  function finish(move: RetryAttempt, words: () => string): void {
    if (move !== 'nothing') live.take(eventsOf(view, move));
    said = { words, isOver: true };
  }

  function solutionWords(): string {
    if (solution === null) return m.retry_solution_nothing();
    const reply = solution.type === 'answer' ? play.view.sent.at(-1) : undefined;
    return reply ? m.retry_solution_reply({ reply: letterWords(reply) }) : adviceWords(solution, view);
  }

  const retry: MoveRetry<PlayerCommand> = $derived({
    letter: command.type === 'answer' ? command.re : null,
    moves: solution === null ? [command] : [command, solution],
    // An order without proof is stopped too, although a live game only warns of it.
    hintsOn: (move: PlayerCommand) => hintsAgainst(view, meant(move)).map((hint) => ({ ...hint, certain: true })),
    help: {
      // The hints say where to look, and then what was wrong.
      steps: [...(decision ? helpWords(decision.act).slice(0, 1) : []), ...remarks.map(hintWords)],
      show: () => finish(solution ?? 'nothing', () => sentences([solutionWords(), m.retry_shown()])),
    },
    wait: () => attempt('nothing'),
    words: said?.words() ?? '',
    top,
    next: said?.isOver ? next : null,
  });

  function act(move: PlayerCommand): Promise<null> {
    attempt(meant(move));
    return Promise.resolve(null);
  }
</script>

<Page title={m.retry_title()} footer={false} bar={menu}>
  {#snippet seat()}<SeatBar model={{ view: null, play: live, now: () => view.at, ends: null }} />{/snippet}
  <Desk {play} {act} now={() => view.at} connected paused={false} {retry} />
</Page>
