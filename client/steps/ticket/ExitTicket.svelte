<script lang="ts">
  import type { QuizView } from '../../../shared/class/questions/quiz.ts';
  import type { StudentView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import HomeworkList from '../../class/HomeworkList.svelte';
  import Quiz from '../../class/Quiz.svelte';

  let { model, view, quiz }: { model: ClassModel; view: StudentView; quiz: QuizView } = $props();
</script>

<div class="ticket page-body stack-3">
  <h1 class="eyebrow">{m.plan_ticket()}</h1>
  {#if view.activity.kind === 'end'}<p role="status">{m.quiz_extra_time()}</p>{/if}
  <Quiz {quiz} send={model.study}><HomeworkList {view} /></Quiz>
</div>

<style>
  .ticket {
    grid-template-columns: minmax(0, 1fr);
    max-width: 36rem;
  }
</style>
