<script lang="ts">
  import { REASON_LIMITS, reasonLength, tidyReason } from '#shared/class/meetings/discussion/reason.ts';
  import { tabStorage } from '#client/platform/browser/storage.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import LimitedField from '#client/ui/parts/LimitedField.svelte';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';

  /** The line that a student writes with their second vote. A different question creates a new component. */
  interface Props {
    model: ClassModel;
    discussion: number;
    /** What the server has. */
    saved: string;
    isOpen: boolean;
  }
  let { model, discussion, saved, isOpen }: Props = $props();

  // svelte-ignore state_referenced_locally (the component belongs to one student and one question)
  const key = `reason/${model.view?.code}/${model.view?.role === 'student' ? model.view.student : ''}/${discussion}`;

  /** What has been typed and has yet to reach the server. It survives a reload. */
  let draft = $state(tabStorage.recall(key));
  let isSending = $state(false);
  let refusal = $state.raw<Failure | null>(null);

  const typed = $derived(draft ?? saved);
  const text = $derived(tidyReason(typed));
  const fault = $derived.by(() => {
    if (text === null) return m.reason_unreadable();
    const over = reasonLength(text) - REASON_LIMITS.characters;
    return over > 0 ? m.field_too_long({ over, most: REASON_LIMITS.characters }) : null;
  });
  const receipt = $derived.by(() => {
    if (isSending) return m.reason_sending();
    if (text !== saved) return isOpen ? '' : m.reason_unsent();
    if (saved === '') return '';
    return isOpen ? m.reason_saved() : m.reason_yours({ text: saved });
  });

  function type(value: string): void {
    draft = value;
    refusal = null;
  }

  function submit(event?: SubmitEvent): void {
    event?.preventDefault();
    if (text !== null && fault === null) void send(text);
  }

  function withdraw(): void {
    draft = null;
    void send('');
  }

  async function send(line: string): Promise<void> {
    if (isSending) return;
    const request = { discussion, text: line };
    isSending = true;
    refusal = null;
    const reply = await withRetry(() => model.request('reason', request));
    isSending = false;
    refusal = reply.ok ? null : reply;
  }

  /** The options often fill a phone's screen. It waits for a frame, because a new screen first scrolls to its top. */
  function bringIntoView(form: HTMLElement): () => void {
    const frame = requestAnimationFrame(() => form.scrollIntoView({ block: 'nearest' }));
    return () => cancelAnimationFrame(frame);
  }

  $effect(() => {
    if (draft === null || text === saved) tabStorage.forget(key);
    else tabStorage.remember(key, draft);
  });
</script>

{#if isOpen}
  <form class="stack-2 one-column" onsubmit={submit} {@attach bringIntoView}>
    <LimitedField label={m.reason_label()} rows={2} value={typed} {fault} oninput={type} onsend={submit} />
    <div class="line-2">
      <button class="button">{text === '' && saved !== '' ? m.reason_withdraw() : m.reason_send()}</button>
      <p class="muted" role="status">{receipt}</p>
    </div>
    <Fault of={refusal} />
  </form>
{:else if receipt !== ''}
  <p class="muted" role="status">{receipt}</p>
  {#if saved !== ''}
    <p><button class="button plain" onclick={withdraw}>{m.reason_withdraw()}</button></p>
  {/if}
  <Fault of={refusal} />
{/if}

<style>
  form {
    scroll-margin-bottom: var(--s-3);
  }
</style>
