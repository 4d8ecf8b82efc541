<script lang="ts">
  import { goHome } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { offerToDeleteData } from '#client/replay/library/LeftBehind.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import { isAtRisk, signOut, taughtClasses, type TaughtClass, type WayBack } from './sign-out.ts';
  import WayBackItem from './WayBackItem.svelte';

  /** Says how to get back into each class, and offers a way where this browser has the only one. */
  let { onclose }: { onclose: () => void } = $props();

  /** Null while the server is being asked. */
  let classes = $state.raw<readonly TaughtClass[] | null>(null);
  let isLeaving = false;
  const isSafe = $derived(classes?.some(isAtRisk) !== true);

  void taughtClasses().then((found) => (classes = found));

  function secure(token: string, way: WayBack): void {
    classes = classes?.map((one) => (one.credential.token === token ? { ...one, way } : one)) ?? null;
  }

  async function leave(): Promise<void> {
    if (classes === null || isLeaving) return;
    isLeaving = true;
    const told = signOut();
    await goHome();
    await Promise.all([told, offerToDeleteData()]);
    // Reloads, because the page still has what the dashboard showed in memory.
    location.reload();
  }
</script>

<Dialog title={m.sign_in_out()} {onclose} low>
  <p>{m.dashboard_out_words()}</p>
  {#if classes === null}
    <p class="muted" role="status">{m.keep_coming()}</p>
  {:else if classes.length > 0}
    <ul class="stack-2">
      {#each classes as taught (taught.credential)}
        <WayBackItem {taught} onsecured={(way: WayBack) => secure(taught.credential.token, way)} />
      {/each}
    </ul>
  {/if}
  <div class="wrap-2">
    <button class={['button', { primary: isSafe }]} aria-disabled={classes === null} onclick={() => void leave()}>
      {isSafe ? m.sign_in_out() : m.dashboard_out_anyway()}
    </button>
    <button class="button plain" onclick={onclose}>{m.dashboard_out_stay()}</button>
  </div>
</Dialog>
