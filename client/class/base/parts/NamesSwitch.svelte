<!-- The button that hides or shows students' names. It is also shown in place of anything that is useless without names. -->
<script lang="ts">
  import { m } from '#messages';
  import { hidden, setHiddenOnScreen } from '../hidden.svelte.ts';
</script>

<button class="button" type="button" onclick={() => setHiddenOnScreen('names', !hidden.names)}>
  {hidden.names ? m.board_show_names() : m.board_hide_names()}
</button>
