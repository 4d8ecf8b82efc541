<script lang="ts">
  import type { PlayerHeader } from '#shared/protocols/paxos/march/header.ts';
  import { runOf, fortStatuses, type MarchReferee } from '#shared/protocols/paxos/march/referee.ts';
  import { m } from '#messages';
  import Road from '../Road.svelte';
  import { fortName } from '../../words/forts.ts';
  import { attackersIn, watchedTiles } from '../tiles.ts';

  /** The road of a watched night, for those who may see everything. */
  interface Props {
    header: PlayerHeader;
    referee: () => MarchReferee;
    selected: number;
    onselect: (fort: number) => void;
  }
  let { header, referee, selected, onselect }: Props = $props();

  const statuses = $derived(fortStatuses(referee(), referee().messages.ended));
  const run = $derived(runOf(statuses));
  const tiles = $derived(watchedTiles(header, statuses, attackersIn(referee())));
  const awaitsOrder = $derived(statuses[selected - 1] === 'chosen' && !referee().messages.ended);
</script>

<Road label={m.fort_all()} {tiles} {run} {selected} {onselect} terse />
<p class="small">
  <b>{m.fort_watched({ fort: fortName(header.march, selected) })}</b>
  <span>· {tiles[selected - 1]?.note}</span>
  <span class="more muted one-line" data-cuts>
    {awaitsOrder ? m.fort_unordered() : m.fort_progress({ taken: run, of: tiles.length })}
  </span>
</p>

<style>
  /* One line, so that the board below it stays in place. */
  p {
    display: flex;
    gap: var(--s-2);
    padding: var(--s-1) var(--s-2);
    border-bottom: 1px solid var(--edge);
    white-space: nowrap;
  }
  .more {
    margin-left: auto;
  }
  @media (max-width: 36rem) {
    .more {
      display: none;
    }
  }
</style>
