<script lang="ts">
  import { m } from '#messages';
  import Icon from './Icon.svelte';
</script>

<button class="button" type="button" onclick={() => print()}><Icon name="print" />{m.print()}</button>
