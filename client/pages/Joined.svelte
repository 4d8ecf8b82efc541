<script lang="ts" generics="Screen">
  import { onMount, type Snippet } from 'svelte';
  import type { Lazy } from '../platform/browser/lazy.svelte.ts';
  import Later from '../ui/parts/Later.svelte';
  import Page from '../ui/parts/Page.svelte';

  /** The screen of somebody who has joined a room or a class, or a waiting page until that screen's script has loaded. */
  interface Props {
    title: string;
    screen: Lazy<Screen>;
    /** Requests the rest of the code together with the screen's. */
    prefetch: () => void;
    children: Snippet<[Screen]>;
  }
  let { title, screen, prefetch, children }: Props = $props();

  onMount(() => prefetch());
</script>

{#if screen.value === undefined}
  <Page {title}><Later part={async () => ({ default: await screen.load() })} /></Page>
{:else}
  {@render children(screen.value)}
{/if}
