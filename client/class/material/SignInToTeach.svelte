<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { allowUntied } from '../../platform/net/campus-account.ts';
  import type { Refusal } from '../../platform/net/retry-when-busy.ts';
  import SignInButton from '../../ui/parts/SignInButton.svelte';

  /** Offers sign-in if that is what a new class was refused for. It belongs in the form, after its first button. */
  let { refusal }: { refusal: Refusal | null } = $props();
</script>

{#if refusal?.code === 'sign-in-required' || refusal?.code === 'not-a-teacher'}
  <SignInButton purpose={{ kind: 'teach' }} another={refusal.code === 'not-a-teacher'} />
{:else if refusal?.code === 'cannot-tie'}
  <div class="wrap-2">
    <SignInButton purpose={{ kind: 'teach' }} label={m.sign_in_again()} />
    <button class="button" onclick={allowUntied}>{m.sign_in_untied()}</button>
  </div>
{/if}
