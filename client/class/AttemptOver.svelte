<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';

  /** Shown after an attempt at an assignment. It says where the result is, and links to a new attempt. */
  let { code, assignment }: { code: string; assignment: number } = $props();
</script>

<div class="card stack-3 pad-4">
  <p>{m.assignment_told()}</p>
  <p>
    <a class="button" href="/class/{code}/assignment/{assignment}"><Icon name="back" />{m.assignment_to()}</a>
  </p>
</div>
