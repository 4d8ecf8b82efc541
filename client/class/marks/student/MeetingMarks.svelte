<script lang="ts">
  import { scopeKey } from '#shared/class/evidence/evidence.ts';
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { mistakeAmong, type OwnStandingsView, type StudentMarksView } from '#shared/wire/marks-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import OwnMarks from './OwnMarks.svelte';
  import OwnStandings from './OwnStandings.svelte';
  import { provideRoomReplays } from '../../base/replays.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';

  let { model, view }: { model: Pick<ClassModel, 'request' | 'rooms'>; view: StudentView } = $props();

  provideRoomReplays(() => (view.place === null ? undefined : model.rooms.get(view.place.room)));

  const scope = $derived({ meeting: view.marks.meeting });
  const work = new LiveQuery(
    () => model.request('evidence', { scope, who: view.student }),
    // Serialized, because the view updates much more often than the marks do.
    () => JSON.stringify([view.marks, view.corrections, view.termStamp]),
  );

  /** A mistake from earlier work is left to My marks. */
  function mistakesIn({ evidence, standings = {} }: StudentMarksView): OwnStandingsView['mistakes'] {
    const isMissedHere = (concept: string): boolean => {
      const missedIn = standings[concept]?.missedIn;
      return missedIn !== undefined && scopeKey(missedIn) === scopeKey(scope);
    };
    const concepts = Object.keys(standings).filter(isMissedHere);
    return Object.fromEntries(concepts.map((concept) => [concept, mistakeAmong(evidence, standings, concept)]));
  }
</script>

{#if work.answer !== null}
  <div class="page-body stack-5 one-column">
    <OwnMarks work={work.answer} corrected={view.marks.meeting in view.corrections} />
    <OwnStandings standings={work.answer.standings ?? {}} mistakes={mistakesIn(work.answer)} {view} level={2} />
  </div>
{/if}
