<script lang="ts">
  import { untrack } from 'svelte';
  import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
  import { protocol } from '../../../../shared/protocols/paxos/protocol.ts';
  import { eventsOf } from '../../../../shared/protocols/paxos/replay/retry.ts';
  import { LivePlayerGame } from '../../../game/model/live-player-game.svelte.ts';
  import type { MoveRetry, TryOutProps } from '../../../game/seat/desk-props.ts';
  import { provideCast } from '../../../ui/parts/cast.ts';
  import type { PlayerGame } from '../player-game.ts';
  import Desk from './Desk.svelte';
  import { isSolution, tryOutFor } from './try-out.ts';

  /** A battle's desk with a few prepared letters. A wrong move is explained, and only the right one is drawn. */
  let { seat, top, next }: TryOutProps = $props();

  // A different seat creates a new component.
  const tryOut = tryOutFor(untrack(() => seat));
  const { header, decisions, moral } = tryOut;
  provideCast(() => header);

  const live = new LivePlayerGame(header, tryOut.seat, protocol);
  const play = live as unknown as PlayerGame;
  live.take(decisions[0]?.events ?? []);

  let made = $state(0);
  let hasErred = $state(false);
  const decision = $derived(decisions[made]);

  function attempt(move: PlayerCommand): void {
    if (decision === undefined) return;
    hasErred = !isSolution(move, decision);
    if (hasErred) return;
    live.take([...eventsOf(play.view, move), ...(decisions[made + 1]?.events ?? [])]);
    made += 1;
  }

  const retry: MoveRetry<PlayerCommand> = $derived({
    letter: decision?.letter ?? null,
    moves: decision === undefined ? [] : [decision.solution],
    hintsOn: () => [],
    words: (decision === undefined ? moral : hasErred ? decision.objection : decision.question)(),
    isWrong: hasErred,
    top,
    next: decision === undefined ? next : null,
  });

  function act(move: PlayerCommand): Promise<null> {
    attempt(move);
    return Promise.resolve(null);
  }
</script>

<Desk {play} {act} now={() => 0} connected paused={false} {retry} />
