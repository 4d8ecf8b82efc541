<script lang="ts">
  import type { Seat } from '../../../shared/game/seats.ts';
  import type { Mind } from '../../../shared/paxos/replay/seat-at.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Panel from '../../parts/Panel.svelte';
  import Icon from '../../parts/Icon.svelte';
  import SeatName from '../../parts/SeatName.svelte';
  import type { BoardData } from './board-data.ts';

  /** Who knows that something is chosen, who was told of it, and since when. */
  interface Props {
    rows: readonly { readonly seat: Seat; readonly mind: Mind }[];
    since: BoardData['since'];
    onseek: (seq: number) => void;
  }
  let { rows, since, onseek }: Props = $props();

  const learned = $derived(
    rows.flatMap(({ seat, mind }) => [
      ...mind.known.map((value) => ({ seat, value, how: 'known' as const })),
      ...mind.told
        .filter((value) => !mind.known.includes(value))
        .map((value) => ({ seat, value, how: 'told' as const })),
    ]),
  );
</script>

<Panel heading={m.replay_minds()} term="learner">
  <ul>
    {#each learned as { seat, value, how } (`${seat} ${value}`)}
      {@const seq = since(seat, value, how)}
      <li class="line-0">
        <SeatName who={seat} />
        <span class={how}>
          {#if how === 'known'}<Icon name="eye" />{:else}<Icon name="slip" />{/if}
          {how === 'known' ? m.watch_knows({ value }) : m.replay_told({ value })}
        </span>
        <button class="button plain small" onclick={() => onseek(seq)}>{m.replay_since({ seq })}</button>
      </li>
    {:else}
      <li class="quiet line-0">{m.replay_minds_none()}</li>
    {/each}
  </ul>
</Panel>

<style>
  li {
    gap: 0 var(--s-3);
    min-height: var(--touch);
    border-top: 1px solid var(--edge);
  }
  li span {
    display: inline-flex;
    align-items: center;
    gap: var(--s-1);
  }
  .known {
    color: var(--known);
    font-weight: 600;
  }
  .button {
    margin-left: auto;
    padding: 0 var(--s-2);
    font-weight: 400;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
