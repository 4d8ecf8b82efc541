<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import { positionOf } from '../../../shared/paxos/questions/knowledge.ts';
  import PositionBoard from '../../questions/PositionBoard.svelte';
  import { pictureOfPosition } from '../questions/picture.ts';

  /** The evidence for an answer: the player's own letters, and a general's notebook. */
  let { view }: { view: PlayerView } = $props();
</script>

<PositionBoard picture={pictureOfPosition(positionOf(view), 'is-chosen')} />
