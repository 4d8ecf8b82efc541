<script lang="ts" generics="Part">
  import { tick, untrack, type Snippet } from 'svelte';
  import { downloads } from '../../platform/browser/download.svelte.ts';
  import { reloadIfUpgraded } from '../../platform/browser/update.svelte.ts';
  import { m } from '#messages';

  /** Loads a component when it is first shown. Most visitors of a page never see it. */
  interface Props {
    part: () => Promise<{ readonly default: Part }>;
    /** The page can be used without this part, so no placeholder is shown while it loads. */
    quiet?: boolean;
    onshown?: () => void;
    children?: Snippet<[Part]>;
  }
  let { part, quiet = false, onshown, children }: Props = $props();

  let asked = $state.raw(untrack(() => part()));

  $effect(() => {
    // Loading survives a dropped connection. It fails if the file is gone, as after an upgrade.
    Promise.resolve(asked)
      .then(tick)
      .then(onshown, () => reloadIfUpgraded());
  });
</script>

{#await asked}
  {#if !quiet}
    <p class="muted waiting-note" role="status">{downloads.areInterrupted ? m.part_late() : m.part_coming()}</p>
  {/if}
{:then { default: here }}
  {@render children?.(here)}
{:catch}
  <div class="waiting-note stack-3" role="alert">
    <p>{m.part_lost()}</p>
    <p><button class="button" onclick={() => (asked = part())}>{m.keep_again()}</button></p>
  </div>
{/await}
