<script lang="ts">
  import { untrack } from 'svelte';
  import { focusContent } from '#client/platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import type { CredentialStore } from '#client/platform/net/credentials.ts';
  import Notice from './Notice.svelte';

  /** Says whose membership the browser has resumed, because the computer may be shared. */
  interface Props {
    credentials: CredentialStore;
    code: string;
    name: string | null;
    /** True once the member is making a move. They have seen the name by then, so the notice makes room for the board. */
    acts: boolean;
    onswitch: () => void;
  }
  let { credentials, code, name, acts, onswitch }: Props = $props();

  let shown = $state(untrack(() => credentials.isResumed(code)));

  $effect(() => {
    if (acts) shown = false;
  });

  function confirm(): void {
    credentials.confirm(code);
    shown = false;
    focusContent();
  }
</script>

{#if shown && name !== null}
  <Notice icon="person">
    <span class="breaks">
      {m.class_waiting_as()} <b><bdi>{name}</bdi></b>
    </span>
    {#snippet action()}
      <button class="button" onclick={onswitch}>{m.door_switch()}</button>
      <button class="button" onclick={confirm}>{m.door_confirm()}</button>
    {/snippet}
  </Notice>
{/if}
