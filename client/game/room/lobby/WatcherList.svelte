<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import PersonName from '../PersonName.svelte';
  import RemoveButton from '../RemoveButton.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';

  let { model, view }: RoomProps = $props();
</script>

{#if view.watchers.length > 0}
  <section class="wrap-0-3" aria-labelledby="watchers-heading">
    <h3 class="eyebrow tap-line" id="watchers-heading">{m.lobby_watchers()}</h3>
    <ul class="wrap-0-3">
      {#each view.watchers as { member, name, here } (member)}
        <li class="option">
          <Icon name={here ? 'eye' : 'away'} /><PersonName {name} />
          {#if member === view.you.member}<b class="chip">{m.lobby_you()}</b>{/if}
          {#if member === view.host}
            <span class="chip"><Icon name="host" />{m.lobby_is_host()}</span>
          {/if}
          {#if !here}<span class="chip soft-away">{m.lobby_away()}</span>{/if}
          {#if view.class === null && view.you.host && member !== view.host}
            <RemoveButton {model} {member} {name} />
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}
