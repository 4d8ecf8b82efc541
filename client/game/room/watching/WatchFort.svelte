<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { HostView } from '../../model/host-view.svelte.ts';
  import { pageProtocol } from '#client/protocol.ts';
  import { fortEventsIn, type RoadPart } from '#client/replay/viewer/road-part.ts';

  /** Follows one fort of a running night as an ordinary game. Its events are numbered as in the fort's record. */
  let {
    road,
    night,
    fort,
    children,
  }: { road: RoadPart; night: HostView; fort: number; children: Snippet<[HostView]> } = $props();

  // svelte-ignore state_referenced_locally (another fort makes another component)
  const watch = new HostView(pageProtocol(), road.headerOf(night.header, fort));

  let read = 0;
  $effect.pre(() => {
    const news = night.game.seen.slice(read).map(({ event }) => event);
    read += news.length;
    untrack(() => {
      const { length } = watch.game.seen;
      watch.take(fortEventsIn(road, news, fort).map((event, i) => ({ ...event, seq: length + i + 1 })));
    });
  });
</script>

{@render children(watch)}
