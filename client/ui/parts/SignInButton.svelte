<script lang="ts">
  import { HAS_SIGN_IN } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import { campusSignOutUrl, requireFreshSignIn } from '../../accounts/campus-account.ts';
  import type { Failure } from '../../platform/net/retry-when-busy.ts';
  import type { SignInPurpose } from '../../accounts/sign-in.ts';
  import { refusalWords } from '../words/refusals.ts';

  /** Begins campus sign-in if the server has it. After somebody has left, it also offers the provider's sign-out. */
  interface Props {
    purpose: SignInPurpose;
    label?: string;
    /** The page to return to, if not this one. */
    to?: string;
    /** Asks for a different account from the one that signed in last. */
    another?: boolean;
    primary?: boolean;
  }
  let { purpose, label, to, another = false, primary = false }: Props = $props();

  const signOut = campusSignOutUrl();
  let isBusy = $state(false);
  let refusal = $state.raw<Failure | null>(null);

  async function begin(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    refusal = null;
    if (another) requireFreshSignIn();
    const { beginSignIn } = await import('../../accounts/sign-in.ts');
    refusal = await beginSignIn(purpose, to);
    isBusy = false;
  }
</script>

{#if HAS_SIGN_IN}
  <button type="button" class={['button', { primary }]} aria-disabled={isBusy} onclick={() => void begin()}>
    {label ?? (another ? m.sign_in_another() : m.sign_in_button())}
  </button>
  {#if signOut !== null}
    <!-- eslint-disable-next-line no-restricted-syntax -- The page is the provider's, and doesn't lead back here. -->
    <a class="button" href={signOut} target="_blank" rel="noreferrer">{m.sign_in_campus_out()}</a>
  {/if}
  {#if refusal !== null}<p class="fault-text breaks" role="alert">{refusalWords(refusal)}</p>{/if}
{/if}

<style>
  p {
    flex-basis: 100%;
  }
</style>
