<script lang="ts">
  import type { SeatView } from '#shared/wire/room-view.ts';
  import { modeOf } from '#shared/engine/game/mode.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Term from '#client/ui/parts/Term.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import PersonName from '../PersonName.svelte';
  import RemoveButton from '../RemoveButton.svelte';

  let { model, view, seat: one }: RoomProps & { seat: SeatView } = $props();

  const cast = useCast();

  const seat = $derived(one.seat);
  const who = $derived(cast.label(seat));
  const playing = $derived(view.phase === 'playing');
  const yours = $derived(one.member === view.you.member);
  /** In a class, students cannot choose their seats. */
  const free = $derived(view.class === null);
  const hasPart = $derived(modeOf(view) !== 'story' || cast.outline.story?.seats.includes(seat) === true);
  /** During a game the host sees too much to take a seat, and a seated player cannot change seats. */
  const maySit = $derived(
    free && hasPart && one.member === null && (!playing || (!view.you.host && view.you.seat === null)),
  );
  /** A class leaves no seat empty. Between games, a bot's seat is free for the taking. */
  const isBot = $derived(one.member === null && ((one.bot && playing) || !free));
</script>

<li class={['tile', { yours, vacant: one.member === null }]}>
  {#key one.member}
    <span class="face"><Badge {seat} /></span>
  {/key}
  <p class="sitter" data-cuts>
    {#if one.member !== null}
      {#if one.member === view.host}<Icon name="host" /><span class="hidden">{m.lobby_host()}</span>{/if}
      <PersonName name={one.name} />
    {:else if !hasPart}
      <span class="small">{m.lobby_no_part()}</span>
    {:else if isBot}
      <Icon name="bot" />{m.lobby_bot()}
    {:else if maySit}
      <span class="invite" aria-hidden="true">{m.lobby_sit()}</span>
    {:else}
      {m.lobby_empty()}
    {/if}
  </p>
  <p class="role muted small">
    {who}<span class="term"><Term of={cast.term(seat)} /></span>
  </p>
  {#if yours}<b class="chip you">{m.lobby_you()}</b>{/if}
  {#if one.member !== null}
    {#if one.program}<span class="chip">{m.lobby_program()}</span>{/if}
    {#if !one.here}<span class="chip soft-away">{m.lobby_away()}</span>{/if}
    {#if one.bot}<span class="small muted">{m.lobby_bot_keeps()}</span>{/if}
  {/if}
  {#each one.partners as { member, name, here } (member)}
    <p class="partner small">
      <PersonName {name} />
      <span class="muted">{m.class_partner_chip()}</span>
      {#if member === view.you.member}<b class="chip">{m.lobby_you()}</b>{/if}
      {#if !here}<span class="chip soft-away">{m.lobby_away()}</span>{/if}
    </p>
  {/each}
  {#if maySit}
    <button
      class="bare-button cover-button"
      aria-label={m.lobby_sit_on({ who })}
      onclick={() => void model.arrange({ type: 'sit', seat })}
    ></button>
  {/if}
  {#if free && view.you.host && one.member !== null && !yours}
    <span class="remove"><RemoveButton {model} member={one.member} name={one.name} /></span>
  {/if}
</li>

<style>
  .tile {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    place-items: center;
    align-content: start;
    padding: var(--s-1) 1px;
    text-align: center;
  }
  .face {
    display: flex;
    animation: arrive var(--t-seal) var(--ease);
  }
  .face :global(.badge) {
    width: var(--face);
    height: var(--face);
  }
  .vacant .face {
    opacity: 0.3;
    animation: none;
  }
  @keyframes arrive {
    from {
      transform: scale(0.3);
    }
    60% {
      transform: scale(1.25);
    }
  }
  .sitter {
    display: flex;
    align-items: center;
    gap: 2px;
    max-width: 100%;
    font: 700 var(--name) / 1.3 var(--font-display);
  }
  .sitter :global(bdi) {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .sitter :global(.icon) {
    width: 1em;
    height: 1em;
  }
  .vacant .sitter {
    color: var(--ink-2);
    font-weight: 400;
  }
  .invite {
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  .role {
    line-height: 1.2;
  }
  .you {
    position: absolute;
    top: 0;
    left: calc(50% + var(--face) / 5);
    min-height: 1.2rem;
    padding: 0 0.35rem;
    background: var(--action);
    color: var(--on-action);
  }
  .partner {
    max-width: 100%;
  }
  .remove {
    position: absolute;
    top: 0;
    left: 50%;
    z-index: 1;
  }
  .remove :global(.square) {
    align-items: start;
    justify-content: end;
    width: calc(var(--face) / 2 + 0.75rem);
    color: var(--ink-3);
  }
  .remove :global(.icon) {
    width: 0.9rem;
    height: 0.9rem;
  }
  .remove :global(.asked) {
    padding: 0 var(--s-1);
    white-space: nowrap;
    transform: translateX(-50%);
  }
  @media (max-width: 36rem) {
    .term {
      display: none;
    }
    .role {
      white-space: nowrap;
    }
  }
</style>
