<script lang="ts">
  import { m } from '#messages';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import type { TextRange } from '#client/learning/lessons/json-text.ts';

  let { editing }: { editing: EditedLesson } = $props();

  const uid = $props.id();
  let area = $state<HTMLTextAreaElement>();

  export function show({ from, to }: TextRange): void {
    if (area === undefined) return;
    area.focus();
    area.setSelectionRange(from, to);
    const line = editing.text.slice(0, from).split('\n').length - 1;
    const height = parseFloat(getComputedStyle(area).lineHeight);
    area.scrollTop = Math.max(0, (line - 3) * height);
    area.scrollLeft = 0;
  }
</script>

<div class="stack-1">
  <label class="heading-4" for={uid}>{m.own_lesson_json()}</label>
  <p class="small quiet" id="{uid}-hint">{m.own_lesson_json_hint()}</p>
  <textarea
    class="code-text"
    id={uid}
    bind:this={area}
    bind:value={() => editing.text, (text: string) => (editing.text = text)}
    rows="28"
    wrap="off"
    spellcheck="false"
    autocapitalize="off"
    aria-describedby="{uid}-hint"
    aria-invalid={editing.lesson === null}
  ></textarea>
</div>

<style>
  [aria-invalid='true'] {
    border-color: var(--violation);
  }
</style>
