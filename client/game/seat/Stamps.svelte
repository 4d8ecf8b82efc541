<script lang="ts" module>
  import type { ComponentProps } from 'svelte';
  import Stamp from '../../ui/board/Stamp.svelte';

  /** `key` stands for what the stamp does. */
  export type Offer = ComponentProps<typeof Stamp> & { readonly key: string };
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { Places } from './places.svelte.ts';
  import Row from './Row.svelte';

  /** A row of stamps that arriving letters may add to or take from. No stamp moves until the row is created anew. */
  interface Props extends Pick<ComponentProps<typeof Row>, 'label' | 'step'> {
    offers: readonly Offer[];
    /** How many stamps to leave room for. Any more are reached by scrolling. */
    room?: number;
    /** Says what that room is for. */
    spare?: string;
  }
  let { label, step, offers, room = 1, spare = '' }: Props = $props();

  const places = new Places(() => offers);
  const columns = untrack(() => Math.max(room, offers.length));
  const free = $derived(columns - places.items.length);
</script>

<Row {label} {step} {columns} bare>
  {#each places.items as offer, i (offer?.key ?? i)}
    {#if offer === null}<span></span>{:else}
      {@const { key, ...stamp } = offer}
      <Stamp {...stamp} move={key} aria-keyshortcuts={i < 9 ? String(i + 1) : undefined} />
    {/if}
  {/each}
  {#if free > 1 && spare !== ''}<span class="small muted" style:grid-column="span {free}">{spare}</span>{/if}
</Row>

<style>
  span {
    align-self: center;
    padding-left: var(--s-1);
    line-height: 1.2;
  }
</style>
