<script lang="ts" module>
  /** For how long a night's briefing is shown, in milliseconds of game time. */
  export const BRIEFING_MS = 12_000;
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PlayerHeader } from '#shared/engine/game/header.ts';
  import Note from '../../ui/board/Note.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { nightTitle } from '../../ui/words/nights.ts';
  import { nightNumberOf } from '#shared/engine/room/campaign.ts';

  /** Opens a night of a campaign for the red army. `children` gives its job. */
  let { header, children }: { header: PlayerHeader; children: Snippet } = $props();

  const cast = useCast();
</script>

<Note>
  <p class="title">{nightTitle(cast, nightNumberOf(header))}</p>
  <p class="role">{@render children()}</p>
</Note>

<style>
  p {
    text-align: center;
  }
  .title {
    padding-top: var(--s-1);
    font: 700 var(--text-4) / 1.2 var(--font-display);
  }
  .role {
    margin-top: var(--s-1);
    padding: var(--s-1) 0;
    border-top: 1px solid var(--valley-line);
    font-weight: 600;
  }
</style>
