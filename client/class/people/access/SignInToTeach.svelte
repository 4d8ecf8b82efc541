<script lang="ts">
  import { m } from '#messages';
  import { allowUntiedClass } from '#client/accounts/campus-account.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';

  /** Offers sign-in if a new class was refused for lack of it. Place it in the form, after the first button. */
  let { refusal }: { refusal: Failure | null } = $props();
</script>

{#if refusal?.code === 'sign-in-required' || refusal?.code === 'not-a-teacher'}
  <SignInButton purpose={{ kind: 'teach' }} another={refusal.code === 'not-a-teacher'} />
{:else if refusal?.code === 'cannot-tie'}
  <div class="wrap-2">
    <SignInButton purpose={{ kind: 'teach' }} label={m.sign_in_again()} />
    <button class="button" onclick={allowUntiedClass}>{m.sign_in_untied()}</button>
  </div>
{/if}
