<script lang="ts">
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { removeAccountClass, recallAccount } from '#client/accounts/campus-account.ts';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { listed } from '#client/ui/words/text.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';

  let { model, credential }: { model: ClassModel; credential: Credential } = $props();

  const tied = new LiveQuery(
    () => model.request('tieAccount', {}),
    () => (model.status.state === 'online' ? credential.token : null),
  );
  const labels = $derived(tied.answer?.labels);

  // The link may have been replaced from another device, or by the operator.
  $effect(() => {
    if (labels?.length === 0 && model.may('owner')) removeAccountClass(credential.code);
  });
</script>

{#if labels === undefined}
  <p class="muted" role="status">{tied.refusal === null ? m.keep_coming() : refusalWords(tied.refusal)}</p>
{:else if labels.length === 0}
  <p class="readable">{m.account_tie_words()}</p>
  <div class="wrap-2"><SignInButton purpose={{ kind: 'tie', ...credential }} label={m.account_tie()} /></div>
{:else}
  <p class="bold breaks">{m.account_tied({ labels: listed(labels) })}</p>
  <p class="readable">{m.account_tied_words()}</p>
  <div class="wrap-2">
    <SignInButton purpose={{ kind: 'tie', ...credential }} label={m.account_tie_another()} />
    {#if recallAccount() !== null}<a class="button" href={withBase('/desk')}>{m.account_to_sign_out()}</a>{/if}
  </div>
{/if}
