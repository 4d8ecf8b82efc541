<script lang="ts">
  import type { Scope } from '#shared/class/base/activities.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import type { StudentWorkView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';

  /** A student's attempts at a concept, week by week. Each week opens its moves and answers. */
  interface Props {
    history: StudentWorkView['history'];
    concept: Concept;
    onweek: (scope: Scope) => void;
  }
  let { history, concept, onweek }: Props = $props();

  /** Homework that goes on until it is mastered can have dozens. The count beside them has them all. */
  const LATEST = 12;

  const weeks = $derived(history.flatMap(({ outcomes: { [concept]: own }, ...week }) => (own ? { ...week, own } : [])));
</script>

<ol class="small">
  {#each weeks as { meeting, scope, own } (meeting)}
    <li>
      <button class="bare-button row-2" aria-haspopup="dialog" onclick={() => onweek(scope)}>
        <u>{m.students_week({ meeting })}</u>
        <span class="attempts" aria-hidden="true">
          {own.length > LATEST ? '…' : ''}
          {#each own.slice(-LATEST) as isRight, i (i)}<i class={{ missed: !isRight }}>{isRight ? '✓' : '✕'}</i>{/each}
        </span>
        <span class="muted">{m.marks_right_of({ right: own.filter(Boolean).length, asked: own.length })}</span>
      </button>
    </li>
  {/each}
</ol>

<style>
  button {
    flex-wrap: wrap;
    gap: 0 var(--s-2);
    width: 100%;
    min-height: 1.5rem;
    padding: 0;
  }
  @media (pointer: coarse) {
    button {
      min-height: var(--touch);
    }
  }
  u {
    text-decoration-color: var(--line);
    text-underline-offset: 3px;
  }
  .attempts {
    display: flex;
    flex: 1;
    gap: 1px;
  }
  i {
    color: var(--army-3);
    font-style: normal;
  }
  .missed {
    color: var(--away);
    font-weight: 700;
  }
</style>
