<script lang="ts">
  import { m } from '#messages';
  import { battleTitle, trickWords } from '#client/ui/words/story.ts';
  import type { DeskModel } from './desk-model.svelte.ts';

  /** Names a battle's trick, or the friend who commands the red army, while the valley is still empty. */
  let { model }: { model: DeskModel } = $props();

  const { play, asides, isLive } = $derived(model);
  const { header } = $derived(play);
  const { room } = $derived(model.props);
</script>

{#if isLive && play.view.sent.length === 0 && asides.table.length < 2}
  {#if header.trick !== undefined}
    <p class="title"><b class="heading-6">{battleTitle(header.trick)}</b> {trickWords(header.trick)}</p>
  {:else if header.redLimits !== undefined}
    <p class="title">
      {#if room?.view?.red === null}
        <b class="heading-5">{m.versus_left()}</b>
      {:else}
        <b class="heading-5">{m.versus_title({ name: room?.view?.red.name ?? m.room_nameless() })}</b>
        {m.versus_words({ count: header.redLimits.moves })}
      {/if}
    </p>
  {/if}
{/if}

<style>
  .title {
    display: grid;
    min-height: 0;
    flex: 0 1 8rem;
    align-content: center;
    margin-bottom: auto;
    color: var(--on-valley);
    text-shadow: 0 0 0.5rem var(--valley);
    text-align: center;
  }
</style>
