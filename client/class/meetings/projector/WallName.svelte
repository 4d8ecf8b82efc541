<script lang="ts">
  import { m } from '#messages';
  import { nameFontSize, SOFT_HYPHEN, splitAtBreaks } from './name-size.ts';

  /** A name at the largest size that fits its cell. It is never truncated. */
  interface Props {
    name: string | null;
    /** The cell's size, in pixels. */
    width: number;
    height: number;
    most: number;
  }
  let { name, width, height, most }: Props = $props();

  const words = $derived(name ?? m.room_nameless());
  const size = $derived(nameFontSize(words, width, height, most));
</script>

<bdi translate="no" style:font-size="{size}px">
  {#each splitAtBreaks(words) as piece, i (i)}
    <span>
      {piece.replace(SOFT_HYPHEN, '')}
    </span>{#if piece.endsWith(SOFT_HYPHEN)}{SOFT_HYPHEN}{:else}<wbr />{/if}
  {/each}
</bdi>

<style>
  bdi {
    font-weight: 600;
    line-height: 1.15;
  }
  span {
    line-height: inherit;
    white-space: nowrap;
  }
</style>
