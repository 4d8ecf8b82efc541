<script lang="ts">
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import type { MissingMarks, MissingMarkChoice } from './gaps.ts';

  interface Props {
    gaps: readonly MissingMarks[];
    /** The column's settings count a student without a mark as 0. */
    missingIsZero: boolean;
    /** How many rows have no student yet. */
    unmatched: number;
    onanswer: (key: string, answer: MissingMarkChoice) => void;
  }
  let { gaps, missingIsZero, unmatched, onanswer }: Props = $props();

  /** The most students that a question names. The preview lists them all. */
  const NAMED = 5;

  function question({ kind, written, students }: MissingMarks): string {
    const names = students.slice(0, NAMED).map(({ name }) => name ?? m.room_nameless());
    const who = {
      count: students.length,
      names: [...names, ...(students.length > NAMED ? ['…'] : [])].join(m.list_comma()),
    };
    if (kind === 'unlisted') return m.upload_gap_unlisted(who);
    return written === '' ? m.upload_gap_blank(who) : m.upload_gap_written({ ...who, written });
  }
</script>

{#each gaps as gap (gap.key)}
  <div class="breaks">
    <Choice
      legend={question(gap)}
      options={[
        ['zero', m.upload_gap_zero()],
        ['excused', m.upload_gap_excused()],
        ['none', missingIsZero ? m.upload_gap_none_is_zero() : m.upload_gap_none()],
      ]}
      value={gap.answer}
      onchange={(answer: MissingMarkChoice | undefined) => answer && onanswer(gap.key, answer)}
    />
    {#if gap.kind === 'unlisted' && unmatched > 0}
      <p class="small fault-text">{m.upload_gap_unmatched({ count: unmatched })}</p>
    {/if}
  </div>
{/each}
