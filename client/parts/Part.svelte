<script lang="ts" generics="Name extends keyof Parts">
  import type { Snippet } from 'svelte';
  import { protocolIdOf, type Named } from '../../shared/game/protocol-id.ts';
  import { loadedPart, pagePart, type Parts } from '../protocols.ts';
  import Later from './Later.svelte';

  /** Loads a part of the protocol that `of` names, and shows nothing if the protocol has no such part. */
  interface Props {
    of: Named;
    name: Name;
    children: Snippet<[NonNullable<Parts[Name]>]>;
  }
  let { of, name, children }: Props = $props();

  const protocol = $derived(protocolIdOf(of));
</script>

{#key protocol}
  {@const ready = loadedPart({ protocol }, name)}
  {#if ready === undefined}
    <Later part={() => pagePart({ protocol }, name)} children={show} />
  {:else}
    {@render show(ready)}
  {/if}
{/key}

{#snippet show(part: Parts[Name])}
  {#if part !== undefined}{@render children(part)}{/if}
{/snippet}
