<script lang="ts">
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import { CopyToClipboard } from '#client/platform/browser/clipboard.svelte.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { listed } from '#client/ui/words/text.ts';
  import { nameWords } from '#client/class/people/student-names.ts';
  import { mailLinkTo, type MailDraft } from './mail-link.ts';

  /** Hands the listed students' e-mail addresses to the instructor's mail program. Without any, it copies their names. */
  let { rows, draft }: { rows: readonly RecordView[]; draft: MailDraft } = $props();

  const copying = new CopyToClipboard();
  let field = $state<HTMLInputElement>();

  const addresses = $derived([...new Set(rows.flatMap(({ email }) => email ?? []))]);
  const missing = $derived(rows.filter(({ email }) => email === null).map(nameWords));
  const text = $derived((addresses.length > 0 ? addresses : missing).join(', '));
  const link = $derived(mailLinkTo(addresses, draft));
</script>

<div class="line-2">
  {#if link !== null}
    <!-- eslint-disable-next-line no-restricted-syntax -- The link opens a mail program. -->
    <a class="button" href={link}><Icon name="write" />{m.students_write({ count: addresses.length })}</a>
  {/if}
  <button class="button" onclick={() => void copying.copy(text, () => field)}>
    <Icon name="copy" />{addresses.length > 0 ? m.students_copy_addresses() : m.students_copy_names()}
  </button>
  {#if copying.done === 'no'}
    <input
      class="link-text stretched"
      bind:this={field}
      readonly
      value={text}
      aria-label={m.students_copy_addresses()}
    />
  {/if}
  <p class="small" role="status">
    {copying.done && (copying.done === 'yes' ? m.students_copied() : m.room_copy_by_hand())}
  </p>
  {#if missing.length > 0}
    <p class="small muted breaks">
      {addresses.length > 0 ? m.students_no_address({ names: listed(missing) }) : m.students_no_addresses()}
    </p>
  {/if}
</div>
