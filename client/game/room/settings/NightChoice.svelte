<script lang="ts">
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { nightTitle } from '#client/ui/words/nights.ts';
  import type { Cast } from '#client/ui/words/protocol-words.ts';

  /** The night at which a march begins. Other campaigns always begin at their first. */
  interface Props {
    cast: Cast;
    value: number | undefined;
    /** If set, the label of an option that chooses no night. */
    none?: string;
    onchange: (night: number | undefined) => void;
  }
  let { cast, value, none, onchange }: Props = $props();

  const options = $derived([
    ...(none === undefined ? [] : [[undefined, none] as const]),
    ...(cast.outline.nights ?? []).map((_, i) => [i + 1, nightTitle(cast, i + 1)] as const),
  ]);
</script>

{#if cast.outline.campaignOf !== undefined}
  <Choice legend={m.campaign_first_night()} {options} {value} {onchange} />
{/if}
