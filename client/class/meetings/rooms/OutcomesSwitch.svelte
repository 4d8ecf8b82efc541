<!-- The button that hides or shows mistakes and results, for when the class can see the dashboard. -->
<script lang="ts">
  import { m } from '#messages';
  import { hidden, setHiddenOnScreen } from '../../base/hidden.svelte.ts';
</script>

<button class="button" type="button" onclick={() => setHiddenOnScreen('outcomes', !hidden.outcomes)}>
  {hidden.outcomes ? m.now_show_outcomes() : m.now_hide_outcomes()}
</button>
