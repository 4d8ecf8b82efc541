<script lang="ts">
  import type { RoomView, SeatView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Term from '../parts/Term.svelte';
  import Icon from '../parts/Icon.svelte';
  import PersonName from './PersonName.svelte';
  import RemoveButton from './RemoveButton.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { castHere } from '../parts/cast.ts';

  let { model, view, seat: one }: { model: RoomModel; view: RoomView; seat: SeatView } = $props();

  const cast = castHere();

  const seat = $derived(one.seat);
  const who = $derived(cast.label(seat));
  const playing = $derived(view.phase === 'playing');
  const yours = $derived(one.member === view.you.member);
  /** In a class, students cannot choose their seats. */
  const free = $derived(view.class === null);
  /** During a game the host sees too much to take a seat, and a seated player cannot change seats. */
  const maySit = $derived(free && one.member === null && (!playing || (!view.you.host && view.you.seat === null)));
</script>

<li class="ruled line-1-2" class:yours>
  <div class="who">
    <p class="role muted">
      {cast.role(seat)}<Term of={cast.term(seat)} />
    </p>
    <p class="sitter line-1-2">
      {#if one.member !== null}
        <span class="name">
          <Icon name={one.here ? (one.program ? 'program' : 'person') : 'away'} /><PersonName name={one.name} />
        </span>
        {#if one.program}<span class="chip">{m.lobby_program()}</span>{/if}
        {#if yours}<b class="chip">{m.lobby_you()}</b>{/if}
        {#if one.member === view.host}<span class="chip"><Icon name="host" />{m.lobby_is_host()}</span>{/if}
        {#if !one.here}<span class="chip soft-away">{m.lobby_away()}</span>{/if}
        {#if one.bot}<span class="chip"><Icon name="bot" />{m.lobby_bot_keeps()}</span>{/if}
      {:else if one.bot || (!free && !playing)}
        <!-- A class leaves no seat empty. -->
        <Icon name="bot" />{m.lobby_bot()}
      {:else}
        <span class="quiet">{m.lobby_empty()}</span>
      {/if}
    </p>
    {#each one.partners as { member, name, here } (member)}
      <p class="sitter partner line-1-2">
        <span class="name"><Icon name={here ? 'eye' : 'away'} /><PersonName {name} /></span>
        <span class="chip">{m.class_partner_chip()}</span>
        {#if member === view.you.member}<b class="chip">{m.lobby_you()}</b>{/if}
        {#if !here}<span class="chip soft-away">{m.lobby_away()}</span>{/if}
      </p>
    {/each}
  </div>
  <div class="acts no-gap">
    {#if maySit}
      <button
        class="button"
        aria-label={m.lobby_sit_on({ who })}
        onclick={() => void model.arrange({ type: 'sit', seat })}
      >
        {m.lobby_sit()}
      </button>
    {/if}
    {#if free && yours}
      <button
        class="button"
        aria-label={m.lobby_stand_from({ who })}
        onclick={() => void model.arrange({ type: 'stand' })}
      >
        {m.lobby_stand()}
      </button>
    {/if}
    {#if view.you.host && one.member === null && !playing}
      <button
        class="button"
        aria-label={one.bot ? m.lobby_bot_off_at({ who }) : m.lobby_bot_on_at({ who })}
        onclick={() => void model.arrange({ type: 'bot', seat, on: !one.bot })}
      >
        <Icon name={one.bot ? 'close' : 'bot'} />{m.lobby_bot_on()}
      </button>
    {/if}
    {#if free && view.you.host && one.member !== null && !yours}
      <RemoveButton {model} member={one.member} name={one.name} />
    {/if}
  </div>
</li>

<style>
  li {
    color: var(--ink);
  }
  .who {
    flex: 1 1 5.5rem;
    min-width: 0;
  }
  li:first-child {
    border-top: 0;
  }
  .role {
    font: var(--slanted) var(--text-2) / 1.3 var(--font-display);
  }
  .sitter {
    min-width: 0;
    font-weight: 600;
  }
  .partner {
    padding-top: var(--s-1);
    font-weight: 400;
  }
  .name {
    display: inline-flex;
    align-items: center;
    gap: var(--s-2);
    min-width: 0;
  }
  .yours .name {
    font-size: var(--text-3);
  }
  .quiet {
    font-weight: 400;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1);
  }
  .acts .button {
    padding: 0 var(--s-3);
  }
</style>
