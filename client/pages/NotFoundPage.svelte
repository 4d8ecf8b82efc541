<script lang="ts">
  import { m } from '../platform/i18n/generated/messages.js';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';

  /** An address that leads nowhere. A page with a malformed code says so in its own words. */
  let { title, heading, words }: Partial<Record<'title' | 'heading' | 'words', string>> = $props();
</script>

<Page title={title ?? heading ?? m.lost_title()}>
  <RoomNote heading={heading ?? m.lost_heading()} words={words ?? m.lost_words()} />
</Page>
