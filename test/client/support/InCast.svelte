<script lang="ts">
  import type { Component as AnyComponent } from 'svelte';
  import type { Names } from '../../../client/ui/words/named-cast.ts';
  import { provideCast } from '../../../client/ui/parts/cast.ts';
  import type { Named } from '../../../shared/engine/game/protocol-id.ts';

  /** Shows a component in a game whose players have these names. */
  let {
    named = {},
    names,
    Component,
    props,
  }: { named?: Named; names: Names; Component: AnyComponent; props: object } = $props();

  provideCast(
    () => named,
    () => names,
  );
</script>

<Component {...props} />
