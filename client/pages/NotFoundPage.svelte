<script lang="ts">
  import { m } from '../platform/i18n/generated/messages.js';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';
</script>

<Page title={m.lost_title()}><RoomNote heading={m.lost_heading()} words={m.lost_words()} /></Page>
