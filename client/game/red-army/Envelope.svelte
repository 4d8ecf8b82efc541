<script lang="ts">
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { MessengerInFlight } from './messenger.ts';

  /** A letter in the valley, which fills its container. `isNamed`: a sealed letter has room for its addressee's name. */
  let { messenger, isNamed }: { messenger: MessengerInFlight; isNamed: boolean } = $props();

  const cast = useCast();

  const { from, to, copy, held, heldFor, slowed, doomed, face } = $derived(messenger);
</script>

<span class={['envelope', { open: face, stopped: held || slowed, doomed }]} aria-hidden="true">
  <span class="way"><Badge seat={from} /><Icon name="forward" /><Badge seat={to} /></span>
  {#if face !== undefined}
    <b data-cuts>{face.title}</b><span data-cuts>{face.detail}</span>
  {:else if isNamed}
    <b class="one-line" data-cuts>{cast.sentence(cast.label(to))}</b>
  {/if}
  {#if held || slowed}
    <b class="tag hold">
      <Icon name={held ? 'pause' : 'wait'} />{#if heldFor}{m.room_seconds({ seconds: heldFor })}{/if}
    </b>
  {/if}
  {#if copy > 1}<b class="tag copy">×{copy}</b>{/if}
</span>

<style>
  /* Sizes are in pixels, as the spots are. */
  .envelope {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    border: 2px solid var(--sender);
    border-radius: 4px;
    background: var(--slip);
    box-shadow: 0 0 12px rgb(244 207 124 / 0.45);
    color: var(--ink);
    font-size: var(--text-1);
    text-align: center;
    white-space: nowrap;
  }
  .envelope > * {
    line-height: 1.1;
  }
  .way {
    display: flex;
    align-items: center;
    justify-content: center;
  }
  .way :global(.badge) {
    width: 18px;
    height: 18px;
  }
  .envelope:not(.open) :global(.badge:last-child) {
    width: 27px;
    height: 27px;
  }
  .envelope :global(.icon) {
    width: 11px;
    height: 11px;
  }
  .way :global(.icon) {
    margin-inline: -1px;
  }
  .stopped {
    border: 2px dashed var(--red-on-valley);
    background: var(--sunk) padding-box;
    box-shadow: none;
  }
  .doomed {
    border-color: var(--red-on-valley);
    background: var(--violation-soft);
  }
  .tag {
    position: absolute;
    display: flex;
    align-items: center;
    gap: 2px;
    height: 16px;
    padding: 0 5px;
    border-radius: var(--r-round);
    background: var(--red-on-valley);
    color: var(--valley-deep);
    forced-color-adjust: none;
    animation: stamp var(--t-seal) var(--ease);
  }
  .hold {
    top: -12px;
    left: -2px;
  }
  .copy {
    right: -2px;
    bottom: -12px;
  }
  .open .copy {
    top: -12px;
  }
</style>
