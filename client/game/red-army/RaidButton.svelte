<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';

  /** Makes a whole camp a button, from its name to the foot of its hill. */
  interface Props {
    who: string;
    /** The camp is on the valley's far edge, so its hill is below its name. */
    isFar: boolean;
    /** How long a raid lasts, in seconds. */
    length: number;
    /** The seconds for which the camp is still down. Null if it is up. */
    left: number | null;
    /** A tap on a raided camp ends the raid. */
    canEnd: boolean;
    onpress: (event: MouseEvent) => void;
  }
  let { who, isFar, length, left, canEnd, onpress }: Props = $props();

  const isInert = $derived(left !== null && !canEnd);
</script>

<button
  class={['raid bare-button', isFar ? 'far' : 'near', { raging: left !== null }]}
  title={m.raid_words({ seconds: length })}
  aria-disabled={isInert}
  onclick={(event) => isInert || onpress(event)}
>
  <span class="hidden">{left !== null && canEnd ? m.raid_end_on({ who }) : m.raid_start_on({ who })}</span>
  <b class="torch small" data-cuts><Icon name="flame" />{#if left !== null}{m.room_seconds({ seconds: left })}{/if}</b>
</button>

<style>
  button {
    position: absolute;
    z-index: 1;
    left: 1px;
    width: calc(100% - 2px);
    height: calc(100% + var(--ridge));
    padding: 0;
    border-radius: var(--r-control);
    outline-offset: -3px;
    touch-action: manipulation;
  }
  .far {
    top: 0;
  }
  .near {
    bottom: 0;
  }
  /* It stands beside the tents. */
  .torch {
    position: absolute;
    right: min(50% + 0.9 * var(--ridge), 100% - 1.25rem);
    display: flex;
    align-items: center;
    border-radius: var(--r-round);
    background: var(--paper);
    box-shadow: 0 0 3px 2px var(--paper);
    color: var(--captured);
    line-height: 1;
    white-space: nowrap;
  }
  .far .torch {
    top: calc(100% - var(--ridge));
  }
  .near .torch {
    bottom: calc(100% - var(--ridge));
  }
  .torch :global(.icon) {
    width: 1.125rem;
    height: 1.125rem;
  }
  @media (hover: hover) {
    button:hover {
      box-shadow: inset 0 0 0 2px var(--captured);
    }
  }
  .raging {
    background: radial-gradient(closest-side, rgb(214 48 49 / 0.3), transparent);
  }
  [aria-disabled='true'] {
    cursor: default;
  }
  .raging .torch {
    right: 50%;
    padding: 2px 6px 2px 2px;
    background: var(--captured);
    box-shadow: 0 0 14px 4px var(--red-on-valley);
    color: var(--on-army);
    translate: 50%;
    forced-color-adjust: none;
    animation: stamp var(--t-mark) var(--ease);
  }
</style>
