<script lang="ts">
  import { questionSet } from '../../../shared/class/assignments.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { conceptWords, misconceptionWords } from '../../questions/words.ts';

  /** The exit ticket's progress, and the concepts that the class missed most. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const SHOWN = 3;

  const revisit = $derived(view.ticket.revisit.slice(0, SHOWN));
  let assigned = $state(false);

  async function assign(): Promise<void> {
    if (assigned) return;
    assigned = true;
    const task = questionSet(revisit.map(({ concept }) => concept));
    assigned = (await model.teach({ type: 'assign', task, title: null, until: null })) === null;
  }
</script>

<section class="card stack-3 pad-4" aria-labelledby="revisit-heading">
  <h2 class="heading-5" id="revisit-heading">{m.quiz_revisit()}</h2>
  <p class="bold">{m.quiz_finished({ count: view.ticket.finished, all: view.ticket.students })}</p>
  {#if revisit.length === 0}
    <p class="muted">{m.quiz_revisit_nothing()}</p>
  {:else}
    <ol class="stack-2">
      {#each revisit as { concept, wrong, answered, misconception } (concept)}
        <li>
          <b>{conceptWords(concept)}</b> · {m.quiz_missed({ wrong, answered })}
          {#if misconception !== null}
            <p class="muted">{m.quiz_belief({ belief: misconceptionWords(misconception) })}</p>
          {/if}
        </li>
      {/each}
    </ol>
    <p class="line-2">
      <button class="button" aria-disabled={assigned} onclick={() => void assign()}>{m.quiz_assign()}</button>
      <span role="status">{assigned ? m.quiz_assigned() : ''}</span>
    </p>
  {/if}
</section>
