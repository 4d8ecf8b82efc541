<script lang="ts">
  import type { ScoreRefusal } from '#shared/class/lms/scores.ts';
  import type { SendingView } from '#shared/wire/lms-view.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { listed } from '../../ui/words/text.ts';
  import StudentNames from './StudentNames.svelte';

  /** How far a sending has come, and once it has ended, whom it didn't reach and what to do about that. */
  let { sending }: { sending: SendingView } = $props();

  const ADVICE: Readonly<Record<ScoreRefusal['why'], () => string>> = {
    'not-gradable': m.lms_why_not_gradable,
    'column-gone': m.lms_why_column_gone,
    'newer-grade': m.lms_why_newer_grade,
    unpublished: m.lms_why_unpublished,
    failed: m.lms_why_failed,
  };
  const ENDS = { 'lms-down': m.lms_end_down, 'lms-refused': m.lms_end_refused, interrupted: m.lms_end_interrupted };
  const FEW_COLUMNS = 3;

  const { total, left, end, reason = '', unsent, refusals } = $derived(sending);
  const sent = $derived(total - left - refusals.reduce((sum, { count }) => sum + count, 0));
</script>

{#if end === undefined}
  <label class="stack-1 one-column">
    <b>{m.lms_sending({ done: total - left, total })}</b>
    <progress max={total} value={total - left}></progress>
  </label>
  <p class="small muted">{m.lms_sending_words()}</p>
{:else}
  <p class="bold row-2" role="status">
    <Icon name={sent === total ? 'check' : 'warn'} />{sent === total
      ? m.lms_sent({ count: total })
      : m.lms_sent_some({ sent, total })}
  </p>
  {#if end !== 'done'}
    <div class="ruled">
      <p class="fault-text breaks">{ENDS[end]({ reason })}</p>
      <StudentNames students={unsent} />
    </div>
  {/if}
  {#each refusals as { why, reason: said, students, columns }, i (i)}
    <div class="ruled">
      <p class="fault-text">{ADVICE[why]()}</p>
      <StudentNames {students} />
      <p class="small muted breaks">
        {columns.length > FEW_COLUMNS ? m.lms_columns({ count: columns.length }) : listed(columns)} · {said}
      </p>
    </div>
  {/each}
{/if}

<style>
  progress {
    width: 100%;
  }
</style>
