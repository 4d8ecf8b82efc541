<script lang="ts">
  import type { Snippet } from 'svelte';
  import { proposersOf, quorumOf, seatsOf } from '../../../shared/game/seats.ts';
  import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
  import { valueAt } from '../../../shared/replay/value-timeline.ts';
  import { BLANK_MIND, BLANK_OFFICER } from '../../../shared/paxos/replay/seat-at.ts';
  import GaugeCard from '../boards/GaugeCard.svelte';
  import NotebookBoard from '../boards/NotebookBoard.svelte';
  import { boardDataOf, notebooksAt } from './board-data.ts';
  import MapPanel from '../../replay/MapPanel.svelte';
  import MindBoard from './MindBoard.svelte';
  import OfficerBoard from './OfficerBoard.svelte';
  import { pseudocode } from '../../browser/pseudocode.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import Later from '../../parts/Later.svelte';
  import Soon from '../../parts/Soon.svelte';

  /** The full game state at one moment, whether or not a player knew it. Values are looked up, not recomputed. */
  interface Props {
    index: SessionIndex;
    seq: number;
    moment: number;
    onseek: (seq: number) => void;
    aside: Snippet | undefined;
  }
  let { index, seq, moment, onseek, aside }: Props = $props();

  const facts = $derived(boardDataOf(index));
  const armies = $derived(index.header.armies);
  /** A game of announcements has no ballots or notebooks to show. */
  const isPaxos = $derived(index.header.letters !== 'announcements');
  const reading = $derived(valueAt(index.gauge, seq));
  const chosen = $derived(valueAt(index.chosen, seq));
  const notebooks = $derived(notebooksAt(facts, seq));
  const officers = $derived(
    proposersOf(armies).map((seat) => {
      const history = index.officers.get(seat);
      return { seat, standing: history === undefined ? BLANK_OFFICER : valueAt(history, seq) };
    }),
  );
  const minds = $derived(
    seatsOf(armies).map((seat) => {
      const history = index.minds.get(seat);
      return { seat, mind: history === undefined ? BLANK_MIND : valueAt(history, seq) };
    }),
  );
</script>

{#if isPaxos}
  <div class="screen-only">
    <Fold level={2} heading={m.line_replay()} bind:open={pseudocode.shown}>
      <Later part={() => import('./EventLine.svelte')}>
        {#snippet children(EventLine)}<EventLine {index} {seq} />{/snippet}
      </Later>
    </Fold>
  </div>
{/if}
{@render aside?.()}
{#if isPaxos}<Soon><GaugeCard {reading} {chosen} /></Soon>{/if}
<Soon><MapPanel {index} {seq} {moment} /></Soon>
{#if isPaxos}
  <Soon><NotebookBoard rows={notebooks} /></Soon>
  <Soon><OfficerBoard rows={officers} quorum={quorumOf(armies)} /></Soon>
  <Soon><MindBoard rows={minds} since={facts.since} {onseek} /></Soon>
{/if}
