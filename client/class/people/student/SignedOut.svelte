<script lang="ts">
  import { m } from '#messages';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';

  /** What a browser shows once the server no longer takes its token. */
  let { onagain }: { onagain: () => void } = $props();
</script>

<RoomNote heading={m.signed_out()} words={m.signed_out_words()}>
  <button class="button primary" onclick={onagain}>{m.sign_in_again()}</button>
</RoomNote>
