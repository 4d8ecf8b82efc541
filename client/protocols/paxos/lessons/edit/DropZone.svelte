<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { LessonImporter } from './lesson-intake.svelte.ts';

  let { intake }: { intake: LessonImporter } = $props();

  let over = $state(false);
  let text = $state('');
  let empty = $state(false);

  const take = (files: Iterable<File>): void =>
    void intake.take([...files].map((file) => ({ name: file.name, content: file })));

  function choose({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    take(input.files ?? []);
    // Reset the input, so that the same file can be chosen again after it has changed.
    input.value = '';
  }

  // Accept a drop anywhere on the page. A file that misses the zone must not make the browser navigate away.
  function drop(event: DragEvent): void {
    event.preventDefault();
    over = false;
    take(event.dataTransfer?.files ?? []);
  }

  function takeText(event: SubmitEvent): void {
    event.preventDefault();
    empty = text.trim() === '';
    if (empty) return;
    void intake.take([{ name: m.pasted_name(), content: text }]);
    text = '';
  }
</script>

<svelte:window
  ondragover={(event: DragEvent) => {
    event.preventDefault();
    over = true;
  }}
  ondragleave={(event: DragEvent) => {
    if (event.relatedTarget === null) over = false;
  }}
  ondrop={drop}
/>

<section class="card pad-4 stack-2" aria-label={m.own_lesson_bring()}>
  <label class={['zone stack-1 pad-4', { over }]}>
    <input class="hidden" type="file" multiple onchange={choose} />
    <Icon name="slip" />
    <strong class="heading-4">{over ? m.library_drop_now() : m.own_lesson_drop()}</strong>
    <span class="muted">{m.own_lesson_drop_hint()}</span>
  </label>
  <details>
    <summary class="unfolds bold">{m.own_lesson_paste()}</summary>
    <form class="stack-2" onsubmit={takeText}>
      <textarea
        class="code-text"
        bind:value={text}
        rows="5"
        spellcheck="false"
        aria-label={m.own_lesson_paste_label()}
        aria-invalid={empty}
        aria-describedby={empty ? 'paste-empty' : null}
      ></textarea>
      {#if empty}<p id="paste-empty" class="small fault-text" role="alert">{m.own_lesson_paste_empty()}</p>{/if}
      <button class="button">{m.library_paste_keep()}</button>
    </form>
  </details>
  <p class="small quiet">{m.own_lesson_privacy()}</p>
</section>

<style>
  .zone {
    justify-items: center;
    border: 2px dashed var(--line);
    border-radius: var(--r-control);
    text-align: center;
    cursor: pointer;
    transition: background var(--t-tap) var(--ease);
  }
  .zone:hover,
  .zone.over {
    background: var(--sunk);
  }
  .zone.over {
    border-style: solid;
    border-color: var(--action);
  }
  .zone:focus-within {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .zone :global(.icon) {
    width: 2.25rem;
    height: 2.25rem;
    color: var(--ink-2);
  }
</style>
