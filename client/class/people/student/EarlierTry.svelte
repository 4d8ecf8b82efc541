<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
</script>

<!-- Every unknown device gets these words before a try, so they don't reveal whether there is an earlier one. -->
<p class="item-line small"><Icon name="first" />{m.device_earlier_try()}</p>
