<script lang="ts">
  import { m } from '#messages';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';

  /** The page for an unknown address. A page with a malformed code passes in its own texts. */
  let { title, heading, words }: Partial<Record<'title' | 'heading' | 'words', string>> = $props();
</script>

<Page title={title ?? heading ?? m.lost_title()}>
  <RoomNote heading={heading ?? m.lost_heading()} words={words ?? m.lost_words()} />
</Page>
