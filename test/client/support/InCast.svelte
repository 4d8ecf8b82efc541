<script lang="ts">
  import type { Component as AnyComponent } from 'svelte';
  import type { Names } from '#client/ui/words/named-cast.ts';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import { provideSentHint, type SentHint } from '#client/ui/parts/sent-hint.ts';
  import type { Named } from '#shared/engine/game/protocol-id.ts';

  /** Shows a component in a game whose players have these names. */
  let {
    named = {},
    names,
    Component,
    props,
    hint,
  }: { named?: Named; hint?: SentHint; names: Names; Component: AnyComponent; props: object } = $props();

  // svelte-ignore state_referenced_locally
  if (hint) provideSentHint(hint);
  provideCast(
    () => named,
    () => names,
  );
</script>

<Component {...props} />
