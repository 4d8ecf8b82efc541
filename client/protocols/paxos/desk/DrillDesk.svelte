<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
  import { protocol } from '#shared/protocols/paxos/protocol.ts';
  import { eventsOf, type RetryAttempt } from '#shared/protocols/paxos/replay/retry.ts';
  import { LivePlayerGame } from '#client/game/model/live-player-game.svelte.ts';
  import type { MoveRetry } from '#client/game/seat/desk-props.ts';
  import { showNewScreen } from '#client/platform/browser/keep-focus.ts';
  import { Lazy } from '#client/platform/browser/lazy.svelte.ts';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import type { PlayerGame } from '../player-game.ts';
  import Desk from './Desk.svelte';
  import { deliveriesTo, headerOf, leadsOn, logAfter, standstillWords, type Drill } from './drill.ts';
  import type { PlayedOut } from './played-out.ts';
  import PlayedOutScreen from './PlayedOutScreen.svelte';

  /** Plays a drill. The referee stops a mistake, and the game that it could have lost then takes the desk's place. */
  interface Props {
    drill: Drill;
    /** How many decisions have been made. */
    made?: number;
    /** `top` goes above the board, and `next` follows the last move. */
    top: Snippet;
    next: Snippet;
  }
  let { drill, made = $bindable(0), top, next }: Props = $props();

  // A different drill creates a new component.
  const { seat, decisions, moral } = untrack(() => drill);
  const header = untrack(() => headerOf(drill));
  provideCast(() => header);

  const live = new LivePlayerGame(header, seat, protocol);
  const play = live as unknown as PlayerGame;
  live.take(untrack(() => logAfter(drill, made)));

  /** The search needs the whole judge, so the desk doesn't wait for it. Until it has loaded, the referee's reason stands alone. */
  const search = new Lazy(async () => ({ default: await import('./played-out.ts') }));
  search.prefetch();

  /** The last attempt, if it broke no rule but led nowhere. */
  let standstill = $state.raw<RetryAttempt | null>(null);
  let playedOut = $state.raw<PlayedOut | null>(null);
  /** A player who has fallen into a decision's trap needn't be shown it again. */
  let trappedAt: number | null = null;
  const decision = $derived(decisions[made]);

  live.aided = (aid) => {
    if (aid.type !== 'stopped' || decision === undefined) return;
    playedOut = search.value?.playOutMistake(play.view, aid.command as PlayerCommand, decision) ?? null;
    if (playedOut === null) return;
    standstill = null;
    if (playedOut.isTrap) trappedAt = made;
  };

  function attempt(move: RetryAttempt): void {
    if (decision === undefined) return;
    standstill = leadsOn(play.view, move, decision) ? null : move;
    if (standstill !== null) return;
    if (trappedAt !== made) playedOut = search.value?.playOutTrap(play.view, decision) ?? null;
    if (move !== 'nothing') live.take(eventsOf(play.view, move));
    made += 1;
    live.take(deliveriesTo(play.view, decisions[made]));
  }

  function lineOf(): string {
    if (decision === undefined) return moral();
    return standstill === null ? decision.question() : standstillWords(play.view, standstill, decision);
  }

  const retry: MoveRetry<PlayerCommand> = $derived({
    letter: decision?.move.type === 'answer' ? decision.move.re : null,
    moves: decision === undefined ? [] : [decision.move],
    // Nobody else plays, so no finding depends on what they know.
    hintsOn: (move: PlayerCommand) => hintsOn(play.view, move).map((hint) => ({ ...hint, certain: true })),
    ...(decision?.move.type !== 'prepare' && { wait: () => attempt('nothing') }),
    words: lineOf(),
    top,
    next: decision === undefined ? next : null,
  });

  function act(move: PlayerCommand): Promise<null> {
    attempt(move);
    return Promise.resolve(null);
  }

  function returnToDesk(): void {
    playedOut = null;
    void showNewScreen();
  }
</script>

{#if playedOut === null}
  <Desk {play} {act} now={() => 0} connected paused={false} {retry} />
{:else}
  <PlayedOutScreen game={playedOut} {seat} {top} onclose={returnToDesk} />
{/if}
