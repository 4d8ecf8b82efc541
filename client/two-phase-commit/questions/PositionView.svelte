<script lang="ts">
  import type { Entry, PosedQuestion } from '../../../shared/two-phase-commit/questions/question.ts';
  import { m } from '../../i18n/generated/messages.js';
  import PositionRows from '../../questions/PositionRows.svelte';
  import type { Row } from '../../questions/presenter.ts';
  import { listed } from '../../words/text.ts';
  import { cast } from '../parts.ts';
  import { stateWords } from '../words.ts';
  import { settingWords } from './words.ts';

  /** What has happened at the seat of a question, in order, and what its notebook says now. */
  let { question }: { question: PosedQuestion } = $props();

  const { armies, history, notebook } = $derived(question.position);
  const raidAt = $derived(history.findLastIndex(({ type }) => type === 'raid'));

  function rowOf(entry: Entry, index: number): Row {
    if (entry.type === 'raid') return { look: 'raid', label: m.puzzle_raid(), text: m.tpc_question_raid() };
    if (entry.type === 'sent') {
      const { to, kind } = entry;
      const label = to.length === armies ? m.tpc_question_to_all() : m.question_to({ who: listed(to.map(cast.label)) });
      return { look: 'sent', label, text: kind };
    }
    const { from, kind } = entry;
    if (index < raidAt) return { look: 'burnt', from, text: m.tpc_question_burnt({ letter: kind }) };
    return { look: 'received', from, text: kind };
  }
</script>

<PositionRows
  wide
  setting={settingWords(question)}
  rows={[...history.map(rowOf), { look: 'notebook', label: m.question_notebook(), text: stateWords(notebook) }]}
/>
