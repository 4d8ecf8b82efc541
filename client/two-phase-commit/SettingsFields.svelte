<script lang="ts">
  import type { Settings } from '../../shared/two-phase-commit/header.ts';
  import { outline } from '../../shared/two-phase-commit/outline.ts';
  import { m } from '../i18n/generated/messages.js';
  import Choice from '../parts/Choice.svelte';
  import type { SettingsProps } from '../room/protocol-parts.ts';

  let { draft, advanced }: SettingsProps<Settings> = $props();

  const ALL: readonly boolean[] = Array.from({ length: outline.armies.most }, () => true);
</script>

{#if !advanced}
  <Choice
    legend={m.tpc_ready()}
    options={[
      [[], m.tpc_ready_dealt(), m.tpc_ready_dealt_hint()],
      [ALL, m.tpc_ready_all()],
      [ALL.with(1, false), m.tpc_ready_not_second()],
    ]}
    value={draft.settings.ready ?? []}
    onchange={(ready: readonly boolean[]) => draft.change({ ready })}
  />
{/if}
