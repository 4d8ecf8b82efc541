<script lang="ts">
  import { m } from '#messages';
  import Stamp from '#client/ui/board/Stamp.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';

  /** The switch that sends a general's next reply by horse. `rest`: the seconds until the horse is back. */
  let { rest, isSaddled = $bindable() }: { rest: number; isSaddled: boolean } = $props();
</script>

<Stamp
  title=""
  detail={rest > 0 ? m.room_seconds({ seconds: rest }) : m.march_horse()}
  label={m.march_horse_label()}
  class="horse"
  pressed={isSaddled}
  aria-disabled={rest > 0}
  aria-keyshortcuts="S"
  onpress={() => (isSaddled = rest === 0 && !isSaddled)}
>
  <Icon name="horse" />
</Stamp>

<style>
  /* The switch sets how a reply travels, so it mustn't look like a reply stamp. */
  :global(.controls button.stamp.horse) {
    justify-items: center;
    border-width: 1px;
    border-radius: var(--r-round);
  }
</style>
