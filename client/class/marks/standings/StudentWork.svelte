<script lang="ts">
  import { grouped } from '#shared/class/base/collections.ts';
  import type { Scope } from '#shared/class/base/activities.ts';
  import { playedGameTitle } from '../../meetings/games/session-words.ts';
  import { allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
  import type { EvidenceView, StudentWorkView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { ruleExplanation } from '#client/ui/words/explanations.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { RunningMistake } from '../../meetings/rooms/open-mistakes.ts';
  import EvidenceList from '../../evidence/EvidenceList.svelte';
  import type { GridRow } from '../../evidence/grids/row-order.ts';
  import { standingSummary } from '../../evidence/standing-words.ts';
  import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';

  /** The moves and answers behind where a student stands, on one concept or on all. */
  interface Props extends DashboardProps {
    student: GridRow;
    concept?: Concept | undefined;
    /** Picks the week. By default, it is the latest. */
    scope?: Scope | undefined;
    running?: readonly RunningMistake[];
    onclose: () => void;
  }
  let { model, view, student, concept, scope, running = [], onclose }: Props = $props();

  const protocols = offeredProtocols();
  const slips = $derived(running.filter((one) => (concept ?? one.concept) === one.concept));
  const fetched = new LiveQuery(
    () => model.request('studentWork', { record: student.record, ...(scope && { scope }) }),
    () => `${student.record} ${view.marking.changes}`,
    { pause: () => 2000 },
  );
  const isRight = ({ outcome }: EvidenceView): boolean => outcome === 'right';

  /** Those that need work come first. */
  function conceptsIn({ standings }: StudentWorkView): readonly Concept[] {
    const all = new Set([...conceptsNeedingWork(standings), ...allConcepts(protocols)]);
    return [...all].filter((one) => (concept ?? one) === one && one in standings);
  }

  /** The attempts at a concept under the heading of their game or questions, with the misses first. */
  function occasionsOf({ work }: StudentWorkView, wanted: Concept): ReadonlyMap<string, readonly EvidenceView[]> {
    const all = work.flatMap(({ scope: where, evidence }) =>
      evidence.filter((one) => one.concept === wanted).map((one) => ({ one, heading: occasionWords(where, one) })),
    );
    const ordered = all.toSorted((a, b) => Number(isRight(a.one)) - Number(isRight(b.one)));
    const groups = [...grouped(ordered, ({ heading }) => [heading])];
    return new Map(groups.map(([heading, some]) => [heading, some.map(({ one }) => one)]));
  }

  function occasionWords(where: Scope, { source }: EvidenceView): string {
    if ('assignment' in where) return m.term_homework({ number: where.assignment });
    return `${m.term_meeting(where)} · ${source.kind === 'move' ? playedGameTitle(view, source.session) : m.concepts_questions()}`;
  }
</script>

{#snippet attempts(answer: StudentWorkView, wanted: Concept)}
  {#each occasionsOf(answer, wanted) as [heading, some] (heading)}
    <section class="stack-1 one-column">
      <h3 class="bold">{heading}</h3>
      <EvidenceList evidence={some} isBare />
    </section>
  {/each}
{/snippet}

<Dialog
  title={[student.name ?? m.room_nameless(), concept && conceptWords(concept)].filter(Boolean).join(' · ')}
  {onclose}
>
  <Fault of={fetched.refusal} />
  {#each slips as { rule } (rule)}<p>{m.concepts_running({ mistake: ruleExplanation(rule, 'done') })}</p>{/each}
  {#if fetched.answer !== null}
    {const answer = $derived(fetched.answer)}
    {#each conceptsIn(answer) as one (one)}
      {const own = $derived(answer.standings[one])}
      {const summary = $derived(own ? standingSummary(own) : '')}
      {#if concept === undefined}
        <Fold heading={conceptWords(one)} beside={summary} open={(own?.uncleared ?? 0) > 0}>
          <div class="stack-3 one-column">{@render attempts(answer, one)}</div>
        </Fold>
      {:else}
        <p>{summary}</p>
        {@render attempts(answer, one)}
      {/if}
    {:else}
      <p class="quiet">{m.concepts_no_work()}</p>
    {/each}
  {:else if fetched.refusal === null}
    <p class="quiet">{m.keep_coming()}</p>
  {/if}
</Dialog>
