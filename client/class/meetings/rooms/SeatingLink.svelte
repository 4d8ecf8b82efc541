<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { withBase } from '#client/platform/browser/base.ts';

  let { view }: { view: Pick<DashboardView, 'code'> } = $props();
</script>

<a class="muted tap-line" href={withBase(`/desk/${view.code}?tab=seats`)}>{m.dashboard_seating()}</a>
