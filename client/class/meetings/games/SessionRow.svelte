<script lang="ts">
  import { untrack } from 'svelte';
  import type { DashboardView, PlayedGame } from '#shared/wire/class-view.ts';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import type { StudentsByMember } from '#shared/wire/wire.ts';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { providedReplays } from '../../base/replays.ts';
  import { m } from '#messages';
  import { dateWords } from '#client/ui/words/dates.ts';
  import { allStudents } from '#client/ui/words/identities.ts';
  import { capitalised, sentences } from '#client/ui/words/text.ts';
  import type { StudentsByAlias } from '../../people/students.ts';
  import { lessonTitleById } from '../lessons/lesson-choices.ts';
  import GoalMark from '../rooms/GoalMark.svelte';
  import type { fetchGame } from './fetch-game.ts';
  import { gameWords } from './session-words.ts';
  import GameMenu from './GameMenu.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  interface Props {
    game: PlayedGame;
    view: DashboardView;
    students: StudentsByAlias | null;
    fetch: (game: PlayedGame) => ReturnType<typeof fetchGame>;
    countStops: () => Promise<number>;
    onlead: (session: string, from?: DebriefPosition) => void;
    ondelete: (() => void) | null;
  }
  let { game, view, students, fetch, countStops, onlead, ondelete }: Props = $props();

  const protocols = dashboardProtocols();
  const replays = providedReplays();
  let coming = $state.raw(untrack(() => fetch(game)));
  let error = $state<string | null>(null);

  const name = $derived(gameWords(game));

  /** The students' names, by their pseudonyms in the game. */
  function peopleAmong(players: StudentsByMember): ReadonlyMap<string, string> {
    const names = new Map(allStudents(view).map((one) => [one.student, one.name]));
    return new Map(
      Object.entries(players).flatMap(([member, student]) => {
        const known = names.get(student);
        return known ? [[member, known] as const] : [];
      }),
    );
  }
</script>

{#snippet action(what: string, onclick: () => unknown)}
  <button class="button" aria-label={m.keep_named({ what, game: name })} {onclick}>{what}</button>
{/snippet}

<li class="stack-1 ruled">
  <div class="line-2">
    <h3 class="heading-3">{name}</h3>
    {#if game.lesson !== null}
      <span class="muted breaks">
        {lessonTitleById(protocols, game.lesson, view.lessons)}
      </span>
    {/if}
    {#if game.at !== null}<span class="small quiet">{dateWords(game.at)}</span>{/if}
  </div>
  <div class="line-1-2">
    {#await coming}
      <p class="quiet" style:width="100%">{m.keep_coming()}</p>
    {:then found}
      {#if found.error}
        <p class="fault-text" style:width="100%">{found.error()}</p>
        {@render action(m.keep_again(), () => (coming = fetch(game)))}
      {:else}
        {const { review, players } = $derived(found)}
        {#if review !== null}
          {const { headline, cause, stars } = $derived(review.summary({ people: peopleAmong(players) }))}
          <div class="stack-1 breaks" style:width="100%">
            <p class="line-2"><b>{headline.words}</b><GoalMark isMet={review.isGoalMet} /></p>
            <p class="readable">{sentences(cause.map(capitalised))}</p>
            {#if !review.isPlain}
              <!-- A march that took no fort doesn't earn the `clean` star even without a mistake, so count the mistakes too. -->
              {const isClean = $derived(stars.clean.earned || review.account.mistakes.length === 0)}
              <p class={['readable small', { 'fault-text': !isClean }]}>
                {isClean ? m.dawn_star_clean() : stars.clean.miss}
              </p>
              {#await untrack(countStops) then count}
                {#if count > 0}<p class="readable small bold">{m.keep_stops({ count })}</p>{/if}
              {/await}
            {/if}
          </div>
        {/if}
        {@render action(m.library_replay(), async () => (error = (await replays(game.session)?.(0)) ?? null))}
        {#if !view.otherSection}{@render action(m.debrief_lead(), () => onlead(game.session, review?.from))}{/if}
      {/if}
    {/await}
    <GameMenu {name} {students} fetch={() => coming} {ondelete} />
  </div>
  <Fault of={error} />
</li>
