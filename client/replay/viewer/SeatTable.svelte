<script lang="ts">
  import { CheckpointedFold } from '#shared/engine/replay/checkpointed-fold.ts';
  import { countUpTo } from '#shared/engine/replay/value-timeline.ts';
  import type { Perspective } from '#shared/engine/replay/perspective.ts';
  import { appendNotebook, type Occasion, type PlayerGame } from '../../ui/board/player-game.ts';
  import Later from '../../ui/parts/Later.svelte';
  import { liveProtocol } from '../../protocol.ts';
  import type { ReplayPanels } from './replay-panels.ts';

  /** A read-only view of a player's table at a past moment, with only that player's letters and notebook. */
  interface Props {
    log: Perspective;
    seq: number;
    /** The id of the letter that the player's next move answers. It lies open, whichever letter arrived last. */
    answersNext: string | undefined;
    occasion: Occasion;
    /** Loads a table of rounds, to be shown in place of the whole desk. */
    rounds: ReplayPanels['seatRounds'];
  }
  let { log, seq, answersNext, occasion, rounds }: Props = $props();

  const protocol = liveProtocol();
  const count = $derived(countUpTo(log.seqs, seq));
  // svelte-ignore state_referenced_locally (another player creates a new component)
  const { header, seat, events } = log;
  const fold = new CheckpointedFold(events, {
    start: () => ({ view: protocol.newView(header, seat), notebooks: [] as object[] }),
    step: ({ view, notebooks }, event) => {
      protocol.viewEvent(view, event);
      appendNotebook(notebooks, event);
    },
    copy: (state) => structuredClone(state),
  });
  /** The game as the player's browser held it after `count` events. */
  const play: PlayerGame = {
    header,
    seat,
    get view() {
      return fold.after(count).view;
    },
    get notebooks() {
      return fold.after(count).notebooks;
    },
  };

  const letter = $derived.by(() => {
    if (answersNext !== undefined) return answersNext;
    const event = events[count - 1];
    if (event?.type === 'delivered') return event.letter.id;
    return event?.type === 'answered' ? event.re : null;
  });
  const past = $derived({ letter, occasion });
</script>

{#if rounds}
  <Later part={rounds}>
    {#snippet children(Rounds)}<Rounds {play} {occasion} />{/snippet}
  </Later>
{:else}
  <protocol.desk {play} act={() => Promise.resolve(null)} now={() => play.view.at} connected paused {past} />
{/if}
