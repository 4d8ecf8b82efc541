<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import CsvButton from '../../base/parts/CsvButton.svelte';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import { sheetsCsv } from './sheets-csv.ts';
  import type { SheetView } from '#shared/class/marks/progress-sheets-part.ts';
  import type { Refused } from '#shared/wire/refusal.ts';
  import type { Offline } from '#client/platform/net/response.ts';

  let { model, view }: { model: ClassModel; view: DashboardView } = $props();

  type Sheets = { readonly ok: true; readonly sheets: readonly SheetView[] };

  const protocols = offeredProtocols();
  const stored = $derived(view.sheets);

  async function sheets() {
    // `sheets` is a retired request, so the current request types don't include it.
    const request = model.request as (name: string, payload: object) => Promise<unknown>;
    const reply = await withRetry(() => request('sheets', {}) as Promise<Sheets | Refused | Offline>);
    return reply.ok ? sheetsCsv(protocols, reply.sheets) : reply;
  }
</script>

{#if stored.count > 0}
  <p class="line-2">
    {m.sheets_stored(stored)}
    <CsvButton stem="progress" label={m.sheets_csv()} text={sheets} />
  </p>
{/if}
