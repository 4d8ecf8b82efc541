<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { withBase } from '#client/platform/browser/base.ts';
  import { joiningName, lacksRoster } from './joining-words.ts';

  /** Says who may join, where an instructor might expect a roster or links to change that, and leads to the setting. */
  let { view }: { view: DashboardView } = $props();
</script>

<p class="small">
  <a class="muted tap-line" href={withBase(`/desk/${view.code}?tab=settings`)}>
    {m.assign_about({ what: m.joining_legend(), title: joiningName(view.joining) })}
  </a>
</p>
{#if lacksRoster(view)}<p class="callout">{m.joining_no_roster()}</p>{/if}
