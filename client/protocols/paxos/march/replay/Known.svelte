<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { MarchPlayerEvent } from '#shared/protocols/paxos/march/events.ts';
  import type { PlayerHeader } from '#shared/protocols/paxos/march/header.ts';
  import { newView, viewEvent, type FortView } from '#shared/protocols/paxos/march/view.ts';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Road from '../Road.svelte';
  import { fallenTile, fortsPassed, withStars, type FortTile } from '../tiles.ts';
  import { fortName } from '../../words/forts.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /** The road at the end of a night, from one player's log. It shows the orders that the player had heard of. */
  interface Props {
    log: { readonly header: PlayerHeader; readonly seat: Seat; readonly events: readonly MarchPlayerEvent[] };
    onopen: (fort: number) => void;
  }
  let { log, onopen }: Props = $props();

  const cast = useCast();
  const view = $derived.by(() => {
    const folded = newView(log.header, log.seat);
    for (const event of log.events) viewEvent(folded, event);
    return folded;
  });
  const run = $derived(fortsPassed(view));

  function tileOf({ fort, order }: FortView): FortTile {
    const name = fortName(log.header.march, fort);
    if (order !== null) return fallenTile(name, order, cast.seat(order.by));
    return { name, note: '', label: m.fort_unheard(), look: 'standing', army: 0 };
  }
</script>

<p>{m.replay_only_own({ who: cast.label(log.seat) })}{sentenceGap()}{m.fort_pick()}</p>
<Road
  label={m.march_road()}
  tiles={withStars(view.pages.map(tileOf), log.header.march.goals, run)}
  {run}
  onselect={onopen}
  opens
/>
