<script lang="ts">
  import { m } from '#messages';
  import NamesSwitch from '../base/parts/NamesSwitch.svelte';

  /** Answers start hidden, because the class may be looking at a mirror of this screen. */
  let { showsAnswers = $bindable() }: { showsAnswers: boolean } = $props();
</script>

<button class="button" onclick={() => (showsAnswers = !showsAnswers)}>
  {showsAnswers ? m.answers_hide() : m.answers_show()}
</button>
<NamesSwitch />
