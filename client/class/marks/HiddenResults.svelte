<!-- Stands in for results while the instructor has hidden them, and shows them again. -->
<script lang="ts">
  import { m } from '#messages';
  import OutcomesSwitch from '../meetings/rooms/OutcomesSwitch.svelte';
</script>

<p class="line-3"><span class="muted">{m.results_hidden()}</span><OutcomesSwitch /></p>
