<script lang="ts">
  import type { Snippet } from 'svelte';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { pseudocode } from '../../platform/browser/pseudocode.svelte.ts';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import type { GameAnalysis } from './analysis.svelte.ts';
  import LinePicker from './LinePicker.svelte';
  import { sessionSeats } from './open-session.ts';
  import { PLAYBACK_SPEEDS } from './playhead.svelte.ts';
  import type { Viewpoint } from './track.ts';

  /** The menu of seldom-used replay options. `actions` may open dialogs, so the menu stays open behind those. */
  interface Props {
    analysis: GameAnalysis;
    as: Viewpoint;
    /** There is room to show the viewpoint picker beside the menu instead of inside it. */
    wide: boolean;
    led: boolean;
    /** Undefined while there is no verdict to show. */
    onverdict: (() => void) | undefined;
    onexport: (() => void) | undefined;
    hasPseudocode: boolean;
    onkeys: () => void;
    actions: Snippet | undefined;
  }
  let { analysis, as = $bindable(), wide, led, onverdict, onexport, hasPseudocode, onkeys, actions }: Props = $props();

  const id = $props.id();
  const cast = useCast();
  const { game, head, lines, isEmptyBoard } = $derived(analysis);
  const absent = $derived(game.followsPlan ? cast.offstage(game.setting) : []);

  let open = $state(false);
  let root: HTMLElement;
  let opener: HTMLElement;

  function close(): void {
    open = false;
    opener.focus();
  }

  function leave(event: Event): void {
    if (!event.composedPath().includes(root)) open = false;
  }

  function press(event: KeyboardEvent): void {
    if (open && pressedKey(event) === 'Escape' && root.querySelector('dialog[open]') === null) close();
  }

  function hide(hides: boolean): void {
    analysis.hidesFuture = hides;
    if (hides) analysis.isAsking = false;
    close();
  }

  const closing = (act: () => void) => (): void => {
    close();
    act();
  };
</script>

<svelte:window onpointerdown={leave} onfocusin={leave} onkeydown={press} />

{#snippet viewpoint()}
  {#if game.session.kind === 'record'}
    <label class="spread screen-only">
      {m.replay_as()}
      <select class="select" bind:value={as} onchange={() => (open = false)}>
        <option value="all">{m.replay_as_all()}</option>
        {#each sessionSeats(game.session).filter((seat) => !absent.includes(seat)) as seat (seat)}
          <option value={seat}>
            {cast.player(seat) === null ? cast.seat(seat) : cast.titled(seat, cast.label(seat))}
          </option>
        {/each}
      </select>
    </label>
  {/if}
{/snippet}

{#if wide}{@render viewpoint()}{/if}
<div class="menu screen-only" bind:this={root}>
  <button
    class="button square"
    aria-label={m.replay_tools()}
    title={m.replay_tools()}
    aria-expanded={open}
    aria-controls={id}
    bind:this={opener}
    onclick={() => (open = !open)}
  >
    <Icon name="menu" />
  </button>
  <div class={['items floating', { open }]} {id}>
    {#if !wide}{@render viewpoint()}{/if}
    {#if !led}<LinePicker {analysis} />{/if}
    {#if onverdict}
      <button class="button" onclick={closing(onverdict)}><Icon name="rules" />{m.verdict_heading()}</button>
    {/if}
    {#if onexport}
      <button class="button" onclick={closing(onexport)}><Icon name="screen" />{m.diagram_export()}</button>
    {/if}
    {@render actions?.()}
    {#if game.side !== null && !led}
      <SureButton deletes sure={m.keep_delete_sure()} onsure={closing(() => analysis.remove([game]))}>
        <Icon name="bin" />{isEmptyBoard && lines.length === 1 ? m.line_clear() : m.line_delete()}
      </SureButton>
    {/if}
    {#if isEmptyBoard && lines.length > 1}
      <SureButton
        deletes
        sure={m.line_clear_sure({ count: lines.length })}
        onsure={closing(() => analysis.remove(lines))}
      >
        <Icon name="bin" />{m.line_clear()}
      </SureButton>
    {/if}
    <label class="spread">
      {m.replay_speed()}
      <select class="select" bind:value={head.speed}>
        {#each PLAYBACK_SPEEDS as speed (speed)}<option value={speed}>{m.replay_times({ speed })}</option>{/each}
      </select>
    </label>
    <label class="spread tap-line">
      {m.replay_hide_future()}<input
        class="small-tick-box"
        type="checkbox"
        bind:checked={() => analysis.hidesFuture, hide}
      />
    </label>
    {#if hasPseudocode}
      <label class="spread tap-line">
        {m.replay_pseudocode()}<input class="small-tick-box" type="checkbox" bind:checked={pseudocode.shown} />
      </label>
    {/if}
    <button class="button keys" onclick={closing(onkeys)}><Icon name="ask" />{m.replay_keys()}</button>
  </div>
</div>

<style>
  .menu {
    position: relative;
    flex: none;
  }
  .items {
    position: absolute;
    z-index: 4;
    top: calc(100% + 2px);
    right: 0;
    display: grid;
    gap: var(--s-1);
    width: 17.5rem;
    padding: var(--s-2);
    font-size: var(--text-2);
  }
  .items:not(.open) {
    display: none;
  }
  .items > :global(*:not(dialog)) {
    padding-inline: var(--s-2);
  }
  .items > :global(.button) {
    justify-content: start;
    border-color: transparent;
    text-align: left;
  }
  label {
    flex: none;
    column-gap: var(--s-2);
    font-size: var(--text-2);
  }
  select {
    max-width: 11rem;
    text-overflow: ellipsis;
  }
  @media (pointer: coarse) {
    .keys {
      display: none;
    }
  }
</style>
