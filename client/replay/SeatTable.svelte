<script lang="ts">
  import { countUpTo } from '../../shared/replay/value-timeline.ts';
  import type { Perspective } from '../../shared/replay/perspective.ts';
  import { tableProtocol } from '../protocol.ts';
  import { PastPlayerGame } from './past-game.svelte.ts';

  /** A read-only view of a player's table at a past moment, with only that player's letters and notebook. */
  interface Props {
    log: Perspective;
    seq: number;
  }
  let { log, seq }: Props = $props();

  const protocol = tableProtocol();
  const count = $derived(countUpTo(log.seqs, seq));
  // svelte-ignore state_referenced_locally (another player has another table)
  const play = new PastPlayerGame(protocol, log, () => count);

  /** The letter that has just come, or was just answered. */
  const letter = $derived.by(() => {
    const event = log.events[count - 1];
    if (event?.type === 'delivered') return event.letter.id;
    return event?.type === 'answered' ? event.re : null;
  });
  const past = $derived({ letter });
</script>

<protocol.desk {play} act={() => Promise.resolve(null)} now={() => play.view.at} connected paused {past} />
