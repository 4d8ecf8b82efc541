<script lang="ts">
  import { withBase } from '../../../../platform/browser/base.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import { fileFaultWords } from '../../../../ui/words/files.ts';
  import FaultList from '../../../../learning/lessons/form/FaultList.svelte';
  import type { Brought } from './lesson-intake.svelte.ts';

  /** Lists the result for each file of the last import. */
  interface Props {
    brought: readonly Brought[];
    onmend: (one: Brought) => void;
    onreplace: (one: Brought) => void;
    onboth: (one: Brought) => void;
  }
  let { brought, onmend, onreplace, onboth }: Props = $props();

  const about = (what: string, name: string): string => m.own_lesson_about({ what, name });
</script>

<div role="status">
  <ul class="files stack-2" aria-label={m.own_lesson_brought()}>
    {#each brought as one (one.number)}
      {@const { name, fate } = one}
      <li class={fate.state}>
        <b>{name}</b>
        {#if fate.state === 'kept'}
          <span><Icon name="check" />{m.own_lesson_kept()}</span>
          <a
            class="tap-line bold"
            href={withBase(`/lessons/edit/${fate.key}`)}
            aria-label={about(m.own_lesson_open(), name)}
          >
            {m.own_lesson_open()}
          </a>
        {:else if fate.state === 'faulty'}
          <span><Icon name="warn" />{m.own_lesson_not_brought({ count: fate.faults.length })}</span>
          <FaultList faults={fate.faults} label={about(m.own_lesson_faults_heading(), name)} />
          <button class="button" aria-label={about(m.own_lesson_mend(), name)} onclick={() => onmend(one)}>
            {m.own_lesson_mend()}
          </button>
        {:else if fate.state === 'known'}
          <span><Icon name="warn" />{m.own_lesson_known({ id: fate.id })}</span>
          <span class="acts">
            <button class="button" aria-label={about(m.own_lesson_replace(), name)} onclick={() => onreplace(one)}>
              {m.own_lesson_replace()}
            </button>
            <button class="button" aria-label={about(m.own_lesson_both(), name)} onclick={() => onboth(one)}>
              {m.own_lesson_both()}
            </button>
          </span>
        {:else}
          <span><Icon name="warn" />{fileFaultWords(fate.fault)}</span>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .files > li {
    display: grid;
    justify-items: start;
    gap: var(--s-2);
    min-width: 0;
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--line);
    background: var(--sunk);
    overflow-wrap: anywhere;
  }
  .files > .kept {
    border-left-color: var(--army-3);
  }
  .files > .faulty,
  .files > .failed {
    border-left-color: var(--violation);
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: var(--s-2);
  }
  .acts {
    flex-wrap: wrap;
  }
</style>
