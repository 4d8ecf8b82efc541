<script lang="ts">
  import type { PlayedGame } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { providedReplays } from '../../base/replays.ts';
  import type { CardSize } from './room-card-model.svelte.ts';
  import { labelInName } from '#client/ui/words/label-in-name.ts';

  /** How a room's earlier games in this sitting went. Pressing one opens its replay. */
  interface Props {
    games: readonly PlayedGame[];
    /** A large card has them in its header, and a compact one has room only for their icons. */
    size: CardSize;
    /** Hears why a replay couldn't be opened, or null if it was. */
    onreplay: (failure: string | null) => void;
  }
  let { games, size, onreplay }: Props = $props();

  const ICONS = { agreed: 'check', broken: 'warn', failed: 'close' } as const;

  const replays = providedReplays();
</script>

<p class={['earlier small', `on-${size}`]}>
  <span class={size === 'medium' ? 'muted' : 'hidden'}>{m.board_earlier()}</span>
  {#each games as { session, battle, night, result = 'failed' }, i (session)}
    {const number = $derived(battle ?? night ?? i + 1)}
    {const kind = $derived(battle === undefined ? (night === undefined ? 'game' : 'night') : 'battle')}
    {const label = $derived(m.board_earlier_game({ kind, number, result }))}
    {const brief = $derived(m.board_earlier_brief({ kind, number, result }))}
    {const look = $derived({ 'soft-good': result === 'agreed', 'soft-bad': result === 'broken' })}
    {#if size === 'compact'}
      <span class={['chip', look]} role="img" aria-label={label} title={label}><Icon name={ICONS[result]} /></span>
    {:else}
      <button
        class={['chip', look]}
        aria-label={labelInName([brief], label)}
        title={label}
        onclick={async () => onreplay((await replays(session)?.(0)) ?? null)}
      >
        {#if result !== 'failed'}<Icon name={ICONS[result]} />{/if}{brief}
      </button>
    {/if}
  {/each}
</p>

<style>
  .earlier {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px var(--s-1);
    padding: 0 var(--card-inset) var(--s-1);
  }
  .chip {
    gap: 1px;
    min-height: 1.5rem;
    padding: 0 0.4em;
  }
  button {
    z-index: 2;
    border: 0;
    cursor: pointer;
  }
  button:hover {
    box-shadow: 0 0 0 1px;
  }
  .on-large {
    flex: 1;
    padding: 2px 0;
  }
  @media (max-width: 36rem) {
    .on-large {
      flex-basis: 100%;
      order: 1;
      padding-top: 0;
    }
  }
  .on-compact {
    gap: 1px;
    padding-bottom: 2px;
  }
  .on-compact .chip {
    min-height: 0;
    padding: 1px;
  }
</style>
