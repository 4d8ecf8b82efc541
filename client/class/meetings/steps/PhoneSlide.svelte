<script lang="ts">
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { showNewScreen } from '#client/platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import Later from '#client/ui/parts/Later.svelte';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';

  /** The slide that is on the projector, for the back row and for screen readers. */
  let { view }: { view: StudentView } = $props();

  provideCast(() => view);

  const { slide, rich, briefing } = $derived(view.activity);
  /** Changes with the slide, but not with the moves within one. */
  const shown = $derived(briefing?.slide ?? slide);

  $effect(() => {
    void shown;
    void showNewScreen();
  });
</script>

<div class="slides page-body readable large">
  <h1 class="hidden">{m.slides_heading()}</h1>
  <!-- Screen readers announce only additions to a live region, so the first slide is added later and each slide is recreated. -->
  <div aria-live="polite">
    {#if briefing === undefined}
      <Later part={() => import('#client/ui/parts/markdown/Markdown.svelte')}>
        {#snippet children(Markdown)}
          {#key shown}
            <div class="card pad-4"><Markdown text={slide ?? ''} {rich} /></div>
          {/key}
        {/snippet}
      </Later>
    {:else}
      <WithAnyProtocol of={view}>
        {#snippet children(protocol)}
          <Later part={() => import('./BriefSlide.svelte')}>
            {#snippet children(BriefSlide)}
              {#key shown}<BriefSlide phone {protocol} position={briefing} />{/key}
            {/snippet}
          </Later>
        {/snippet}
      </WithAnyProtocol>
    {/if}
  </div>
</div>

<style>
  .slides {
    /* With more padding, the board would drop its generals' labels at 360 px. */
    padding-inline: var(--s-3);
  }
</style>
