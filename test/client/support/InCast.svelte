<script lang="ts">
  import { provideCast } from '../../../client/parts/cast.ts';

  /** Shows a component in a game whose players have these names. */
  let { names, Component, props } = $props();

  provideCast(
    () => ({}),
    () => names,
  );
</script>

<Component {...props} />
