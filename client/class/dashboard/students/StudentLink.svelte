<script lang="ts">
  import type { RecordId } from '../../../../shared/class/model/people.ts';
  import { Copying } from '../../../platform/browser/clipboard.svelte.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { chosenHost, hostsFor, personalLink } from '../../../platform/net/invite-address.ts';
  import { withRetry, type Refusal } from '../../../platform/net/retry-when-busy.ts';
  import Icon from '../../../ui/parts/Icon.svelte';
  import SureButton from '../../../ui/parts/SureButton.svelte';
  import { refusalWords } from '../../../ui/words/refusals.ts';

  /** Copies or replaces a personal link. Others may see the screen, so it is shown only if copying fails. */
  let { model, record, replace }: { model: ClassModel; record: RecordId; replace: () => Promise<boolean> } = $props();

  const copying = new Copying();
  let field = $state<HTMLInputElement>();
  let link = $state<string | null>(null);
  let refusal = $state.raw<Refusal | null>(null);

  /** Safari copies only during a press, so the link is fetched beforehand. */
  async function load(): Promise<void> {
    [link, copying.done] = [null, null];
    const reply = await withRetry(() => model.request('links', {}));
    refusal = reply.ok ? null : reply;
    const secret = reply.ok ? reply.links.find((one) => one.record === record)?.link : undefined;
    const { view } = model;
    if (secret === undefined || view?.role !== 'instructor') return;
    link = personalLink(chosenHost(hostsFor(location, view.lan)), view.code, secret);
  }
  void load();

  function copy(): void {
    void (link === null ? load() : copying.copy(link, () => field));
  }
</script>

<p class="muted small">{m.student_link_words()}</p>
<div class="wrap-2">
  <button class="button" aria-disabled={link === null} onclick={copy}><Icon name="copy" />{m.room_copy()}</button>
  <SureButton sure={m.student_link_replace_sure()} onsure={() => void replace().then(load)}>
    {m.student_link_replace()}
  </SureButton>
</div>
{#if copying.done === 'no'}
  <input class="link-text" bind:this={field} readonly value={link} aria-label={m.student_link()} />
{/if}
<p class="no-gap" role="status">
  {#if refusal !== null}{refusalWords(refusal)}{:else if copying.done !== null}
    {copying.done === 'yes' ? m.student_link_copied() : m.room_copy_by_hand()}
  {/if}
</p>
