<script lang="ts">
  import { m } from '#messages';
  import type { LessonForm } from './form.ts';

  /** Edits one lesson text in both languages, side by side. An empty language is omitted. */
  interface Props {
    editing: LessonForm;
    path: string;
    label: string;
    rows?: number;
    /** The whole text is removed once it is empty in both languages. */
    optional?: boolean;
  }
  let { editing, path, label, rows = 3, optional = false }: Props = $props();

  const uid = $props.id();

  const LANGUAGES = [
    ['en', 'en', m.own_lesson_in_en],
    ['zh', 'zh-CN', m.own_lesson_in_zh],
  ] as const;
  const whole = $derived(editing.faultAt(path));

  function write(language: string, words: string): void {
    editing.set(`${path}.${language}`, words === '' ? undefined : words);
    if (optional && Object.keys(editing.at(path) ?? {}).length === 0) editing.set(path, undefined);
  }
</script>

<div class="pair side-by-side" role="group" aria-label={label}>
  {#each LANGUAGES as [language, lang, words] (language)}
    {const at = $derived(`${path}.${language}`)}
    {const fault = $derived(editing.faultAt(at) ?? whole)}
    <div class="stack-1">
      <label class="muted small" for="{uid}-{language}">{words({ what: label })}</label>
      <textarea
        dir="auto"
        id="{uid}-{language}"
        data-path={at}
        {lang}
        {rows}
        aria-invalid={fault !== null}
        aria-describedby={fault === null ? null : `${uid}-${language}-fault`}
        value={editing.textAt(at)}
        oninput={(event) => write(language, event.currentTarget.value)}
      ></textarea>
      {#if fault !== null}<p class="fault-text small" id="{uid}-{language}-fault">{fault}</p>{/if}
    </div>
  {/each}
</div>

<style>
  .pair {
    --side: 15rem;
  }
  textarea {
    width: 100%;
    min-height: var(--touch);
    padding: var(--s-2) var(--s-3);
    border: 0;
    border-bottom: 2px solid var(--line);
    border-radius: 3px 3px 0 0;
    background: var(--sunk);
    line-height: 1.45;
    resize: vertical;
    field-sizing: content;
    max-height: 24rem;
  }
  [aria-invalid='true'] {
    border-bottom-color: var(--violation);
  }
</style>
