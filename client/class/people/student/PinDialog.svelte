<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import SetPin from './SetPin.svelte';

  interface Props {
    credential: Credential;
    name: string;
    /** The student is known to have no PIN. */
    isFirst?: boolean;
    onclose: () => void;
  }
  let { credential, name, isFirst = false, onclose }: Props = $props();

  const wasFirst = untrack(() => isFirst);
  let isSet = $state(false);
</script>

<Dialog title={wasFirst ? m.pin_set() : m.pin_set_new()} {onclose}>
  {#if isSet}
    <p class="bold row-2" role="alert"><Icon name="check" />{m.pin_saved()}</p>
    <button class="button primary main-button" onclick={onclose} {@attach (button: HTMLElement) => button.focus()}>
      {m.pin_done()}
    </button>
  {:else}
    <p class="muted">{wasFirst ? m.pin_set_words() : m.pin_set_new_words()}</p>
    <SetPin {credential} {name} onset={() => (isSet = true)} />
  {/if}
</Dialog>
