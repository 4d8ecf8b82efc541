<script lang="ts">
  import { questionSet } from '../../../shared/class/assignments.ts';
  import type { Concept } from '../../../shared/questions/concepts.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { conceptWords } from '../../questions/words.ts';

  /** Assigns generated questions on one concept with one press. */
  let { model, concept }: { model: Pick<ClassModel, 'teach' | 'view'>; concept: Concept } = $props();

  let isSent = $state(false);

  const title = $derived(m.marks_practice_title({ concept: conceptWords(concept) }));
  const assignments = $derived(model.view?.role === 'instructor' ? model.view.assignments : []);
  const isAssigned = $derived(
    isSent ||
      assignments.some(
        (one) => one.open && 'task' in one && one.task.kind === 'questions' && one.task.concepts.join() === concept,
      ),
  );

  async function assign(): Promise<void> {
    if (isAssigned) return;
    isSent = true;
    isSent = (await model.teach({ type: 'assign', task: questionSet([concept]), title, until: null })) === null;
  }
</script>

<p class="line-2">
  <button class="button" aria-disabled={isAssigned} onclick={() => void assign()}>
    {m.marks_practice({ concept: conceptWords(concept) })}
  </button>
  <span class="small" role="status">{isAssigned ? m.marks_practice_assigned() : ''}</span>
</p>
