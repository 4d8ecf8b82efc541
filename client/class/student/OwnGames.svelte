<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { playableProtocols } from '../../protocol.ts';
  import { fetchAwaited } from '../../replay/library/fetch-game.ts';
  import { gamesIn, type Game } from '../../replay/library/games.ts';
  import { library } from '../../replay/library/library.ts';
  import SessionCard from '../../replay/viewer/SessionCard.svelte';

  /** The games of a class that this browser has stored since a time, each with a link to its replay. */
  let { code, since }: { code: string; since: number } = $props();

  const uid = $props.id();
  let games = $state.raw<readonly Game[]>([]);

  async function load(): Promise<void> {
    games = gamesIn(await library.list()).filter(({ about, savedAt }) => about?.codes[1] === code && savedAt >= since);
  }
  void load();
  // The meeting's end may have closed a room before its last game was stored.
  void fetchAwaited(playableProtocols()).then(load, load);
</script>

{#if games.length > 0}
  <section class="stack-2" aria-labelledby={uid}>
    <h2 class="heading-4" id={uid}>{m.class_own_games()}</h2>
    <ul class="stack-2">
      {#each games as card (card.id)}<SessionCard {card} />{/each}
    </ul>
  </section>
{/if}
