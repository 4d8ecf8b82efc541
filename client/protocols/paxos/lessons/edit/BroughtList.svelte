<script lang="ts">
  import { withBase } from '#client/platform/browser/base.ts';
  import { goToOwnLesson } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { fileFaultWords } from '#client/ui/words/files.ts';
  import FaultList from '#client/learning/lessons/form/FaultList.svelte';
  import type { ImportedFile, LessonImporter } from './lesson-intake.svelte.ts';

  let { intake }: { intake: LessonImporter } = $props();

  const about = (what: string, name: string): string => m.own_lesson_about({ what, name });

  async function mend(one: ImportedFile): Promise<void> {
    const key = intake.mend(one);
    if (key !== null) await goToOwnLesson(key);
  }
</script>

<div role="status">
  <ul class="files stack-2" aria-label={m.own_lesson_brought()}>
    {#each intake.brought as one (one.number)}
      {const { name, fate } = $derived(one)}
      <li class="stack-2 breaks {fate.state}">
        <b>{name}</b>
        {#if fate.state === 'kept'}
          <span class="row-2"><Icon name="check" />{m.own_lesson_kept()}</span>
          <a
            class="tap-line bold"
            href={withBase(`/lessons/edit/${fate.key}`)}
            aria-label={about(m.own_lesson_open(), name)}
          >
            {m.own_lesson_open()}
          </a>
        {:else if fate.state === 'faulty'}
          <span class="row-2"><Icon name="warn" />{m.own_lesson_not_brought({ count: fate.faults.length })}</span>
          <FaultList faults={fate.faults} label={about(m.own_lesson_faults_heading(), name)} />
          <button class="button" aria-label={about(m.own_lesson_mend(), name)} onclick={() => void mend(one)}>
            {m.own_lesson_mend()}
          </button>
        {:else if fate.state === 'known'}
          <span class="row-2"><Icon name="warn" />{m.own_lesson_known({ id: fate.id })}</span>
          <span class="wrap-2">
            <button class="button" aria-label={about(m.own_lesson_replace(), name)} onclick={() => intake.replace(one)}>
              {m.own_lesson_replace()}
            </button>
            <button class="button" aria-label={about(m.own_lesson_both(), name)} onclick={() => intake.keepBoth(one)}>
              {m.own_lesson_both()}
            </button>
          </span>
        {:else}
          <span class="row-2"><Icon name="warn" />{fileFaultWords(fate.fault, m.own_lesson_not_lesson)}</span>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .files > li {
    justify-items: start;
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--line);
    background: var(--sunk);
  }
  .files > .kept {
    border-left-color: var(--army-3);
  }
  .files > .faulty,
  .files > .failed {
    border-left-color: var(--violation);
  }
</style>
