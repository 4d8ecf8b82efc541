<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { m } from '#messages';
  import SetPin from './SetPin.svelte';

  /** Asks a student who is in the class without a PIN to choose one, before they go on. */
  let { onswitch, ...form }: ComponentProps<typeof SetPin> & { onswitch: () => void } = $props();
</script>

<section class="page-body narrow stack-4 one-column">
  <div class="stack-1">
    <h1 class="heading-6">{m.pin_choose()}</h1>
    <p class="muted">{m.pin_choose_words()}</p>
  </div>
  <div class="slip pad-4"><SetPin {...form} /></div>
  <p><button class="button plain" onclick={onswitch}>{m.door_switch()}</button></p>
</section>
