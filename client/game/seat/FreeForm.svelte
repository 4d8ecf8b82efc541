<script lang="ts" generics="Kind extends string">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import type { MoveSubmitter } from './submission.svelte.ts';

  /** The frame of Write freely: a kind of move, its fields, and a button. The browser validates the fields. */
  interface Props {
    kinds: readonly (readonly [kind: Kind, name: string])[];
    kind: Kind;
    submission: Pick<MoveSubmitter, 'paused' | 'dismiss'>;
    onsubmit: () => void;
    children: Snippet;
  }
  let { kinds, kind = $bindable(), submission, onsubmit, children }: Props = $props();

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    onsubmit();
  }
</script>

<!-- An edit takes a warning away, so that “Do it anyway” never sends a move that the form no longer shows. -->
<form class="stack-2" aria-label={m.free_title()} onsubmit={submit} oninput={() => submission.dismiss()}>
  <p class="muted">{m.free_words()}</p>
  <label>
    {m.free_kind()}
    <select class="select" bind:value={kind}>
      {#each kinds as [value, name] (value)}<option {value}>{name}</option>{/each}
    </select>
  </label>
  {@render children()}
  <button class="button primary" type="submit" disabled={submission.paused}>{m.free_send()}</button>
</form>

<style>
  form > :global(label) {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    align-items: center;
    gap: var(--s-2);
  }
</style>
