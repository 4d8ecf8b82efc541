<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import type { HostView } from '../../model/host-view.svelte.ts';
  import { pageProtocol } from '#client/protocol.ts';
  import { seatNamesOf } from '#client/ui/words/named-cast.ts';
  import WatchFort from './WatchFort.svelte';
  import WatchGame from './WatchGame.svelte';

  /** The view of a host without a seat. It shows the whole game, or a night's road and one of its forts. */
  let { watch, ...rest }: ComponentProps<typeof WatchGame> = $props();

  const { view } = $derived(rest);
  provideCast(
    () => watch.header,
    () => (view.phase === 'playing' ? seatNamesOf(view) : new Map()),
  );
  const { road } = pageProtocol();

  let picked = $state.raw<{ readonly night: HostView; readonly fort: number }>();
  /** The view follows the army until agreement breaks or the host picks a fort. */
  const fort = $derived(picked?.night === watch ? picked.fort : (road?.fortToWatch(watch.game.referee) ?? 1));
</script>

{#if road === undefined}
  <WatchGame {watch} {...rest} />
{:else}
  {const header = $derived(road.headerOf(watch.header, fort))}
  <road.Live
    header={watch.header}
    referee={() => watch.game.referee}
    selected={fort}
    onselect={(to: number) => (picked = { night: watch, fort: to })}
  />
  {#key header}
    <WithProtocol of={header} full>
      <WatchFort {road} night={watch} {fort}>
        {#snippet children(game)}<WatchGame watch={game} {...rest} />{/snippet}
      </WatchFort>
    </WithProtocol>
  {/key}
{/if}
