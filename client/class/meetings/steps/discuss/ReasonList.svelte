<script lang="ts">
  import type { PosedClassQuestion } from '#shared/class/base/questions.ts';
  import type { ListedReason } from '#shared/class/meetings/discussion/reason.ts';
  import { optionLabel } from '#client/learning/questions/words.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';

  /** The students' reasons by option, from which the instructor picks a few for the projector. */
  interface Props extends DashboardProps {
    discussion: number;
    question: PosedClassQuestion;
    reasons: readonly ListedReason[];
    /** The class may be looking at a mirror of this screen, so without answers, it lists only what the projector shows. */
    showsAnswers: boolean;
    refresh: () => Promise<unknown>;
  }
  let { model, view, discussion, question, reasons, showsAnswers, refresh }: Props = $props();

  const protocols = offeredProtocols();
  const id = $props.id();
  /** The last refusal, and the student beside whose line it is shown. */
  let refused = $state.raw<{ readonly student: string; readonly failure: Failure } | null>(null);

  const count = $derived(new Set(reasons.map(({ student }) => student)).size);
  const names = $derived(new Map([...view.absent, ...view.students].map(({ student, name }) => [student, name])));
  const visible = $derived(reasons.filter(({ isShown }) => showsAnswers || isShown));
  const groups = $derived(
    question.options
      .map(({ id: option }) => ({ option, lines: visible.filter((one) => one.option === option) }))
      .filter(({ lines }) => (showsAnswers ? count : lines.length) > 0),
  );

  async function toggle({ student, option, text, isShown }: ListedReason): Promise<void> {
    const reply = await model.request('showReason', { discussion, student, line: isShown ? null : { option, text } });
    refused = reply.ok ? null : { student, failure: reply };
    await refresh();
  }
</script>

<section class="card stack-2 one-column pad-4 breaks">
  <h3 class="heading-4">{m.reasons_heading({ count })}</h3>
  {#if count === 0}
    <p class="muted">{m.reasons_none()}</p>
  {:else if !showsAnswers}
    <p class="muted">{m.reasons_hidden()}</p>
  {/if}
  <div class="options">
    {#each groups as { option, lines }, group (option)}
      <div class="stack-1 one-column">
        <h4 class="bold">{m.reasons_for({ letter: optionLabel(protocols, question, option) })}</h4>
        <ul class="stack-2 one-column">
          {#each lines as line, i (`${line.student} ${line.isOutdated}`)}
            <li class={['stack-1 one-column', { shown: line.isShown }]}>
              <p id="{id}-{group}-{i}"><bdi>{line.text}</bdi></p>
              {#if line.isOutdated}<p class="small bold">{m.reasons_outdated()}</p>{/if}
              <div class="line-2">
                <button class="button" type="button" aria-describedby="{id}-{group}-{i}" onclick={() => toggle(line)}>
                  {line.isShown ? m.reasons_take_down() : m.reasons_project()}
                </button>
                {#if showsAnswers && !hidden.names}
                  <bdi class="small muted">{names.get(line.student) ?? m.room_nameless()}</bdi>
                {/if}
              </div>
              {#if refused?.student === line.student && !line.isOutdated}<Fault of={refused.failure} />{/if}
            </li>
          {/each}
        </ul>
      </div>
    {/each}
  </div>
</section>

<style>
  /* Each option has a column, so that a new reason doesn't move another one under the pointer. */
  .options {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr));
    align-items: start;
    gap: var(--s-3);
  }
  ul {
    margin: 0;
    padding: 0;
  }
  li {
    padding: var(--s-2);
    border-radius: var(--r-control);
    outline: 1px solid var(--line);
  }
  .shown {
    outline: 3px solid var(--action);
  }
</style>
