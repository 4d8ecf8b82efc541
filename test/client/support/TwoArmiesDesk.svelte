<script lang="ts">
  import type { DeskProps } from '#client/game/seat/desk-props.ts';
  import { liveProtocol } from '#client/protocol.ts';
  import type { PlayerView } from '#shared/engine/game/view.ts';
  import type { Move } from '../../conformance/two-armies/protocol.ts';

  /** The first general's desk in the smallest protocol. */
  let { play, act }: DeskProps<PlayerView, Move> = $props();

  const { words } = liveProtocol();
</script>

{#each play.view.received as [id, { letter }] (id)}<p>{words.letter(letter)}</p>{/each}
<button onclick={() => void act({ type: 'propose', time: '06:00' })}>Propose</button>
<button onclick={() => void act({ type: 'decide', attack: true })}>Attack</button>
