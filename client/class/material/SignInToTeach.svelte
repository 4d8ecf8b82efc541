<script lang="ts">
  import type { Refusal } from '../../platform/net/retry-when-busy.ts';
  import SignInButton from '../../ui/parts/SignInButton.svelte';

  /** Offers sign-in if that is what a new class was refused for. */
  let { refusal }: { refusal: Refusal | null } = $props();
</script>

{#if refusal?.code === 'sign-in-required' || refusal?.code === 'not-a-teacher'}
  <SignInButton purpose={{ kind: 'teach' }} another={refusal.code === 'not-a-teacher'} />
{/if}
