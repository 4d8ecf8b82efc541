<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import { protocol } from '#shared/protocols/paxos/protocol.ts';
  import { LivePlayerGame } from '#client/game/model/live-player-game.svelte.ts';
  import type { MoveRetry } from '#client/game/seat/desk-props.ts';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import type { PlayerGame } from '../player-game.ts';
  import Desk from './Desk.svelte';
  import { headerOf, isSolution, type Attempt, type Drill } from './drill.ts';

  /** Plays a drill. A wrong move is explained, and only the right one is drawn. */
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
  const { seat, decisions, ending, moral } = untrack(() => drill);
  const header = untrack(() => headerOf(drill));
  provideCast(() => header);

  const live = new LivePlayerGame(header, seat, protocol);
  const play = live as unknown as PlayerGame;
  const arrivals = [...decisions.map(({ events }) => events), ending];
  live.take(arrivals.slice(0, untrack(() => made) + 1).flat());

  let mistake = $state.raw<Attempt | null>(null);
  const decision = $derived(decisions[made]);

  function attempt(move: Attempt): void {
    if (decision === undefined) return;
    mistake = isSolution(move, decision) ? null : move;
    if (mistake !== null) return;
    made += 1;
    live.take(arrivals[made] ?? []);
  }

  const retry: MoveRetry<PlayerCommand> = $derived({
    letter: decision?.move.type === 'answer' ? decision.move.re : null,
    moves: decision === undefined ? [] : [decision.move],
    hintsOn: () => [],
    ...(decision?.waiting && { wait: () => attempt('wait') }),
    words: (mistake && decision?.objection?.(mistake)) ?? decision?.question() ?? moral(),
    isWrong: mistake !== null,
    top,
    next: decision === undefined ? next : null,
  });

  function act(move: PlayerCommand): Promise<null> {
    attempt(move);
    return Promise.resolve(null);
  }
</script>

<Desk {play} {act} now={() => 0} connected paused={false} {retry} />
