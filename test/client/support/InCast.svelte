<script lang="ts">
  import { provideCast } from '../../../client/parts/cast.ts';

  /** Shows a component in a game whose players have these names. */
  let { named = {}, names, Component, props } = $props();

  provideCast(
    () => named,
    () => names,
  );
</script>

<Component {...props} />
