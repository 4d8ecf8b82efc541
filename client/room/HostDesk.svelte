<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { protocolIn } from '../../shared/game/protocol-id.ts';
  import { armiesFor } from '../../shared/room/seating.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { offeredProtocols } from '../protocol.ts';
  import PinnedBar from './PinnedBar.svelte';

  /** The host's controls before a game, either the first or the next. */
  let { model, view }: { model: RoomModel; view: RoomView } = $props();

  const protocols = offeredProtocols();

  const uid = $props.id();

  const empty = $derived(view.seats.filter(({ member, bot }) => member === null && !bot).length);
  /** Some protocols start with fewer armies when seats are empty. */
  const mayStart = $derived(
    empty === 0 ||
      (view.lesson === null &&
        view.class === null &&
        armiesFor(protocolIn(protocols, view).outline, view.seats.length - empty) !== null),
  );
  const again = $derived(view.phase === 'over');

  const narrow = new MediaQuery('max-width: 1000px');
  /** After a lesson, its debrief has the main button. */
  const isPinned = $derived(narrow.current && !(again && view.lesson !== null));

  function start(): void {
    if (mayStart) void model.arrange({ type: 'start' });
  }
</script>

{#snippet controls()}
  {#if view.campaign !== null}
    <div class="stack-2">
      <button class="button primary main-button" onclick={() => void model.arrange({ type: 'start' })}>
        <Icon name="play" />{again ? m.mission_start() : m.host_start_campaign()}
      </button>
      {#if view.you.role === 'instructor'}<p class="quiet">{m.host_will_watch()}</p>{/if}
    </div>
  {:else}
    <section class={isPinned ? 'pinned stack-1' : 'card stack-3 pad-4'} aria-labelledby="{uid}-host">
      <h2 class={isPinned ? 'hidden' : 'heading-4 row-2'} id="{uid}-host"><Icon name="host" />{m.host_heading()}</h2>
      <div class="acts wrap-2">
        {#if empty > 0}
          <button class="button" onclick={() => void model.arrange({ type: 'fill' })}>
            <Icon name="bot" />{m.host_fill({ count: empty })}
          </button>
        {/if}
        <button
          class="button primary main-button"
          aria-disabled={!mayStart}
          aria-describedby={empty > 0 ? `${uid}-why` : null}
          onclick={start}
        >
          <Icon name="play" />{again ? m.host_start_again() : m.host_start()}
        </button>
      </div>
      {#if empty > 0}
        <p id="{uid}-why" class="quiet">
          {mayStart ? m.host_starts_smaller({ count: empty }) : m.host_not_yet({ count: empty })}
        </p>
      {:else if view.you.role === 'instructor'}
        <p class="quiet">{m.host_will_watch()}</p>
      {/if}
    </section>
  {/if}
{/snippet}

{#if isPinned}<PinnedBar>{@render controls()}</PinnedBar>{:else}{@render controls()}{/if}

<style>
  .acts .primary {
    flex: 1 1 10rem;
  }
  .pinned .acts {
    flex-wrap: nowrap;
    align-items: stretch;
  }
  .pinned .button {
    padding-inline: var(--s-2);
    line-height: 1.15;
  }
  .pinned .primary {
    flex: 1 0 auto;
  }
  .pinned p {
    font-size: var(--text-1);
  }
</style>
