<script lang="ts" generics="Kind extends string">
  import type { Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';

  /** The frame of Write freely: a kind of move, its fields, and a button. The browser validates the fields. */
  interface Props {
    kinds: readonly (readonly [kind: Kind, name: string])[];
    kind: Kind;
    onsubmit: () => void;
    children: Snippet;
  }
  let { kinds, kind = $bindable(), onsubmit, children }: Props = $props();

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    onsubmit();
  }
</script>

<form class="stack-2" aria-label={m.free_title()} onsubmit={submit}>
  <p class="muted">{m.free_words()}</p>
  <label>
    {m.free_kind()}
    <select class="select" bind:value={kind}>
      {#each kinds as [value, name] (value)}<option {value}>{name}</option>{/each}
    </select>
  </label>
  {@render children()}
  <button class="button primary" type="submit">{m.free_send()}</button>
</form>

<style>
  form > :global(label) {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    align-items: center;
    gap: var(--s-2);
  }
</style>
