<script lang="ts">
  import { m } from '#messages';
  import { recallAccount } from '#client/accounts/campus-account.ts';
  import { tellOtherTabs } from '#client/accounts/other-tabs.ts';
  import { signOutAccount } from '#client/accounts/sign-in.ts';
  import { offerToDeleteData } from '#client/replay/library/LeftBehind.svelte';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';

  /** An instructor's campus sign-in, which gives this browser access to their classes. `code`: the class they tried to open. */
  let { code }: { code: string } = $props();

  const account = recallAccount();

  async function signOut(): Promise<void> {
    signOutAccount();
    // Any page may be showing an instructor's classes or their games.
    tellOtherTabs('deleted');
    await offerToDeleteData();
    location.reload();
  }
</script>

<div class="card pad-4-5 stack-2">
  {#if account === null}
    <p>{m.account_find()}</p>
    <div class="wrap-2"><SignInButton purpose={{ kind: 'teach' }} /></div>
  {:else}
    <p class="bold breaks">{m.sign_in_as({ label: account.label })}</p>
    {#if code !== '' || account.classes.length + account.started.length === 0}<p>{m.account_not_tied()}</p>{/if}
    <div class="wrap-2">
      <SignInButton purpose={{ kind: 'teach' }} label={m.account_refresh()} />
      <button class="button" onclick={() => void signOut()}>{m.sign_in_out()}</button>
    </div>
    <p class="small quiet">{m.account_out_words()}</p>
  {/if}
</div>
