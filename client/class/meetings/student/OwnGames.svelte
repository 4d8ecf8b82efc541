<script lang="ts">
  import { m } from '#messages';
  import { playableProtocols } from '#client/protocol.ts';
  import { refreshClassCopies } from '#client/replay/library/class-copies.ts';
  import { fetchAwaited } from '#client/replay/library/fetch-game.ts';
  import type { PastGame } from '#client/replay/library/games.ts';
  import { storedGames } from '#client/replay/library/past-games.ts';
  import SessionCard from '#client/replay/viewer/SessionCard.svelte';

  /** The games of a class that this browser has stored since a time, each with a link to its replay. */
  let { code, since }: { code: string; since: number } = $props();

  const protocols = playableProtocols();
  const uid = $props.id();
  let games = $state.raw<readonly PastGame[]>([]);

  async function load(): Promise<void> {
    const stored = await storedGames(protocols);
    games = stored.filter(({ about, savedAt, hasMove }) => about?.codes[1] === code && savedAt >= since && hasMove);
  }
  void load();
  // The meeting's end may have closed a room before its last game was stored.
  void fetchAwaited(protocols)
    .finally(() => refreshClassCopies())
    .then(load, load);
</script>

{#if games.length > 0}
  <section class="stack-2" aria-labelledby={uid}>
    <h2 class="heading-4" id={uid}>{m.class_own_games()}</h2>
    <ul class="stack-2">
      {#each games as card (card.id)}<SessionCard {card} />{/each}
    </ul>
  </section>
{/if}
