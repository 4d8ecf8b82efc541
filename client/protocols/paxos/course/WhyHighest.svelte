<script lang="ts">
  import { acceptorOf } from '#shared/engine/game/seats.ts';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import { m } from '#messages';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { seatLabel } from '#client/ui/words/seats.ts';
  import { pairLabel } from '../words/letters.ts';
  import { capitalised, listed } from '#client/ui/words/text.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import BallotGrid from './BallotGrid.svelte';
  import { CHOSEN, highestNumber, OPENING, overlapOf, QUORUM, reportsFrom, withBallot } from './induction.ts';
  import Outcome from '#client/learning/course/Outcome.svelte';
  import Quiz, { type QuizOption } from '#client/learning/course/Quiz.svelte';
  import Step from '#client/learning/course/Step.svelte';

  const STEPS = [
    { id: 'read', heading: m.highest_read_heading },
    { id: 'dodge', heading: m.highest_dodge_heading },
    { id: 'promise', heading: m.highest_promise_heading },
    { id: 'adopt', heading: m.highest_adopt_heading },
    { id: 'again', heading: m.highest_again_heading },
    { id: 'last', heading: m.highest_last_heading },
    { id: 'every', heading: m.highest_every_heading },
    { id: 'proof', heading: m.highest_proof_heading },
  ] as const;
  const chosen = { chosen: CHOSEN.n, time: CHOSEN.value };

  let index = $state(0);
  let marked = $state(false);
  let rows = $state.raw(OPENING);
  /** The selected generals, in the order in which they were picked. */
  let picked = $state.raw<readonly number[]>([]);
  let adopted = $state(false);
  let rival = $state<string | null>(null);
  // A reload asks the current question again, so its answer isn't kept.
  keepPageState('why-highest', {
    read: () => ({ index, marked, rows, picked }),
    restore: (saved) => ({ index, marked, rows, picked } = saved),
    isAtEnd: () => index === STEPS.length - 1,
  });

  const step = $derived(STEPS[index] ?? STEPS[0]);
  const n = $derived(rows.length + 1);
  const asked = $derived([...picked].sort((a, b) => a - b));
  const isQuorum = $derived(asked.length === QUORUM);
  const reports = $derived(reportsFrom(rows, asked));
  const overlap = $derived(overlapOf(asked));
  const witness = $derived(seatLabel(acceptorOf(overlap[0] ?? 0)));
  const isFreePick = $derived(step.id === 'again' || step.id === 'last');
  const showsNext = $derived(step.id !== 'read' && step.id !== 'proof' && !adopted);

  function ask(general: number): void {
    picked = picked.includes(general) ? picked.filter((one) => one !== general) : [...picked, general].slice(-QUORUM);
    rival = null;
  }

  function next(): void {
    if (adopted) {
      rows = withBallot(rows, asked);
      picked = [];
    }
    adopted = false;
    index += 1;
    if (index === STEPS.length - 1) progress.finish('why-highest');
  }

  function reportOptions(): readonly QuizOption[] {
    const highest = highestNumber(reports);
    const right = highest === CHOSEN.n ? m.highest_right_chosen : m.highest_right_unchosen;
    return [...reports.values()]
      .filter((report) => report !== null)
      .map((report, _, all) => {
        const text = pairLabel(report);
        if (report.n === highest) {
          const onpick = () => {
            adopted = true;
            rival = null;
          };
          return { text, right: true, reply: right({ ...chosen, n, highest }), onpick };
        }
        if (report.value === CHOSEN.value)
          return { text, reply: m.highest_wrong_lower(), onpick: () => (rival = null) };
        const isCommon = all.filter(({ value }) => value === report.value).length > 1;
        const reply = (isCommon ? m.highest_wrong_common : m.highest_wrong_old)({ ...chosen, rival: report.value });
        return { text, reply, onpick: () => (rival = report.value) };
      });
  }

  function dodgeWords(): string {
    if (!isQuorum) return '';
    return overlap.length === 1
      ? capitalised(m.highest_dodge_best({ ...chosen, who: witness }))
      : m.highest_dodge_more({ ...chosen, numbers: listed(overlap) });
  }
</script>

<Step {index} count={STEPS.length} heading={step.heading(chosen)}>
  {#snippet picture()}
    <BallotGrid
      rows={adopted ? withBallot(rows, asked) : rows}
      {marked}
      asked={showsNext ? asked : null}
      {rival}
      onask={step.id === 'dodge' || (isFreePick && rival === null) ? ask : undefined}
    />
  {/snippet}

  {#if step.id === 'read'}
    <Quiz
      inline
      question={m.highest_read()}
      options={OPENING.map((row) =>
        row.accepted.length >= QUORUM
          ? { text: pairLabel(row), right: true, reply: m.highest_read_right(chosen), onpick: () => (marked = true) }
          : { text: pairLabel(row), reply: m.highest_read_wrong({ count: row.accepted.length, rival: row.value }) },
      )}
      onnext={next}
    />
  {:else if step.id === 'dodge'}
    {const isBest = $derived(isQuorum && overlap.length === 1)}
    <p>{m.highest_dodge({ ...chosen, n })}</p>
    <Outcome text={dodgeWords()} right={isBest} onnext={isBest ? next : undefined} />
  {:else if step.id === 'promise'}
    <Quiz
      question={m.highest_promise({ ...chosen, n, who: witness })}
      options={[
        { text: m.highest_promise_yes(), reply: m.highest_promise_wrong({ n }) },
        { text: m.highest_promise_no(chosen), right: true, reply: m.highest_promise_right({ ...chosen, n }) },
      ]}
      onnext={next}
    />
  {:else if step.id === 'adopt'}
    <Quiz inline question={m.highest_adopt()} options={reportOptions()} onnext={next} />
  {:else if isFreePick}
    {#if isQuorum}
      {#key asked}<Quiz inline question={m.highest_pick()} options={reportOptions()} onnext={next} />{/key}
    {:else}
      <p>
        {(step.id === 'again' ? m.highest_again : m.highest_last)({ ...chosen, n })}
      </p>
    {/if}
  {:else if step.id === 'every'}
    <Quiz
      question={m.highest_every({ ...chosen, n })}
      options={[
        { text: m.highest_every_common(chosen), reply: m.highest_every_common_reply(chosen) },
        { text: m.highest_every_rows(chosen), right: true, reply: m.highest_every_rows_reply({ ...chosen, n }) },
        { text: m.highest_every_knows(chosen), reply: m.highest_every_knows_reply() },
      ]}
      onnext={next}
    />
  {:else}
    <ol class="stack-1">
      {#each
        [m.highest_proof_overlap, m.highest_proof_promise, m.highest_proof_rows, m.highest_proof_next] as words (words)
      }
        <li>{words(chosen)}</li>
      {/each}
    </ol>
    <NextInCourse after="why-highest" />
  {/if}
</Step>

<style>
  ol {
    padding-inline-start: 1.4em;
    list-style: decimal;
  }
  li::marker {
    font-weight: 700;
  }
</style>
