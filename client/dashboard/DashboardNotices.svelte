<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import type { ClassModel } from '../class/class-model.svelte.ts';
  import LineNotice from '../room/LineNotice.svelte';
  import Notice from '../room/Notice.svelte';
  import NoticeBoard from '../room/NoticeBoard.svelte';
  import RefusalNotice from '../room/RefusalNotice.svelte';
  import { listed } from '../words/text.ts';

  let { model }: { model: ClassModel } = $props();

  const view = $derived(model.view?.role === 'instructor' ? model.view : null);
  const unreadable = $derived(view?.unreadable.map((code) => view.rooms.indexOf(code) + 1) ?? []);
</script>

<NoticeBoard>
  <LineNotice
    status={model.status}
    pending={model.pending.length}
    stalled={model.view?.stalled ?? false}
    offline={m.desk_reconnecting}
  />
  {#if unreadable.length > 0}
    <Notice icon="warn" kind="bad">
      {unreadable.length === 1
        ? m.class_unreadable_one({ number: unreadable[0] ?? 0 })
        : m.class_unreadable({ numbers: listed(unreadable) })}
    </Notice>
  {/if}
  {#if model.refusal !== null}<RefusalNotice refusal={model.refusal} onclose={() => (model.refusal = null)} />{/if}
</NoticeBoard>
