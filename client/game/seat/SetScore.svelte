<script lang="ts">
  import { scoreOf, TRICKS } from '#shared/engine/room/battle-set.ts';
  import type { BattleSetView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';

  interface Props {
    set: Pick<BattleSetView, 'battles'>;
    isPlaying?: boolean;
    isBare?: boolean;
  }
  let { set, isPlaying = false, isBare = isPlaying }: Props = $props();

  const { battles } = $derived(set);
</script>

<p>
  {#each TRICKS.keys() as i (i)}
    <i
      class={i < battles.length ? (battles[i]?.winner ?? 'stopped') : { current: isPlaying && i === battles.length }}
    ></i>
  {/each}
  {#if isPlaying}<span class="hidden">{m.set_battle({ number: battles.length + 1, length: TRICKS.length })}</span>{/if}
  <b class={{ hidden: isBare }}>{m.set_score(scoreOf(battles))}</b>
</p>

<style>
  p {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: flex-end;
    gap: 3px;
  }
  b {
    margin-left: var(--s-1);
  }
  i {
    width: 1em;
    height: 0.5em;
    border-radius: var(--r-round);
    background: var(--edge);
    forced-color-adjust: none;
  }
  .current {
    box-shadow: inset 0 0 0 2px var(--ink);
  }
  .blue {
    background: var(--army-1);
  }
  /* A loss differs from a win in its shape too. */
  .red {
    border-radius: 0;
    background: var(--violation);
    transform: skewX(-25deg);
  }
  .stopped {
    height: 2px;
    background: var(--line);
  }
</style>
