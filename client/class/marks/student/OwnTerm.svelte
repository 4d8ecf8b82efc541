<script lang="ts">
  import { averageOf } from '#shared/class/marks/gradebook.ts';
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import OwnStandings from './OwnStandings.svelte';
  import OwnTermEntry from './OwnTermEntry.svelte';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  let { model, view }: { model: Pick<ClassModel, 'request'>; view: StudentView } = $props();

  const uid = $props.id();

  const fetched = new LiveQuery(
    () => model.request('ownTerm', {}),
    // Serialized, because the view updates much more often than the marks do.
    () => JSON.stringify([view.marks, view.homework, view.corrections, view.termStamp, view.verified]),
    { staleIn: ({ gradebook }) => gradebook.staleIn },
  );
  const reply = $derived(fetched.refusal ?? fetched.answer);
  /** An explanation could give away the answer to a question that is being asked. */
  const isAsked = $derived(view.discussion !== null || view.quiz?.purpose === 'ticket');
</script>

{#if reply === null}
  <p class="quiet" role="status">{m.keep_coming()}</p>
{:else if !reply.ok}
  <Fault of={reply} />
  <p><button class="button" onclick={() => void fetched.refresh()}>{m.room_again()}</button></p>
{:else}
  {const book = $derived(reply.gradebook)}
  {const [row] = $derived(book.rows)}
  {#if book.partial}
    <div class="callout stack-2">
      <p>{m.own_term_unverified()}</p>
      <SignInButton purpose={{ kind: 'study', code: view.code }} />
    </div>
  {/if}
  <div class="parts">
    <OwnStandings standings={reply.standings} mistakes={reply.mistakes} {view} {isAsked} level={3} />
    {#if row === undefined || book.columns.length === 0}
      {#if !book.partial}<p class="quiet">{m.own_term_empty()}</p>{/if}
    {:else}
      {const average = $derived(averageOf(book, row, book.gradeBy))}
      <section class="stack-3 one-column" aria-labelledby={uid}>
        <h3 class="heading-5" id={uid}>{m.own_term_work()}</h3>
        {#if !book.partial}
          <div>
            <p>
              <b>{m.term_average()}</b>
              {#if average === null}
                {m.own_term_no_average()}
              {:else}
                <span class="heading-6">{average}</span><span class="small quiet">/ 100</span>
              {/if}
            </p>
            <p class="muted small">{m.own_term_words({ mark: markKindWords(book.gradeBy) })}</p>
          </div>
        {/if}
        <ul class="stack-1 one-column">
          {#each book.columns as column, index (column.id)}
            <OwnTermEntry {model} {view} {book} {row} {column} {index} {isAsked} />
          {/each}
        </ul>
      </section>
    {/if}
  </div>
{/if}

<style>
  .parts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
    gap: var(--s-5) var(--s-6);
    align-items: start;
  }
</style>
