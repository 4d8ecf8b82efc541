<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { addressOf, after } from '../../shared/course/course.ts';
  import { ALL_PUZZLES } from '../../shared/puzzles/puzzles.ts';
  import { goBack } from '../browser/navigation.ts';
  import { provideCast } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import { inOwnFrame } from '../browser/frame-queue.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import Page from '../parts/Page.svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { pagePartOf } from '../protocols.ts';
  import { placeIn } from '../replay/address.ts';
  import { keepAddress } from '../replay/sync-address.svelte.ts';
  import Perspectives from '../replay/Perspectives.svelte';
  import { Playhead } from '../replay/playhead.svelte.ts';
  import ReplayDesk from '../replay/ReplayDesk.svelte';
  import { showCursor } from '../replay/show-event.ts';
  import { seatsIn, settingOf, stampsOf, type Session } from '../replay/open-session.ts';
  import { TourState } from '../replay/tour/tour-state.svelte.ts';
  import TourStop from '../replay/tour/TourStop.svelte';
  import type { Viewpoint } from '../replay/track.ts';
  import { VerdictOn } from '../replay/verdict.svelte.ts';
  import Soon from '../parts/Soon.svelte';

  interface Props {
    /** The session's id in the library. Null if it is not stored there. */
    id: string | null;
    session: Session;
    name: string;
    /** The game was played in a class, which decides what comes next. */
    inClass?: boolean;
    /** Shown beside the choice of perspective. */
    beside?: Snippet;
  }
  /** One session on its own page. The URL stores the current position. */
  let { id, session, name, inClass = false, beside }: Props = $props();

  // svelte-ignore state_referenced_locally (another session is another page)
  const head = new Playhead(stampsOf(session));
  // svelte-ignore state_referenced_locally
  const judged = new VerdictOn(session);
  /** The reader came from the game's ending, for its guided tour. */
  const touring = new URLSearchParams(location.search).has('tour');
  const guide = new TourState(head, touring);
  let as = $state<Viewpoint>('all');
  /** The bar has room for the choice of perspective. */
  const roomy = new MediaQuery('min-width: 1200px');
  /** The boards are beside the diagram, so the tour's commentary goes above them. */
  const wide = new MediaQuery('min-width: 1100px');

  const part = $derived(pagePartOf(settingOf(session), 'replay'));
  const lesson = $derived(session.kind === 'record' ? session.record.header['lesson'] : undefined);
  const next = $derived(typeof lesson === 'string' && !inClass ? after(lesson).next : null);

  const puzzle = $derived(
    ALL_PUZZLES.find((one) => session.kind === 'record' && session.record.header.id === `puzzle-${one}`),
  );

  function choose(chosen: Viewpoint): void {
    as = chosen;
  }

  provideCast(() => settingOf(session));
  obey();
  keepAddress(() => ({ seq: head.seq, as }));

  function obey(): void {
    const place = placeIn(location.search, session);
    head.pause();
    head.seek(place.seq);
    as = place.as;
  }

  // If the link points to an event, scrolls that event into view.
  onMount(() => (head.seq > 0 ? inOwnFrame(() => void showCursor()) : undefined));
  $effect(() => () => head.pause());
</script>

<svelte:window onpopstate={obey} />

{#snippet links(primary: boolean)}
  <button class="button" onclick={() => void goBack()}><Icon name="back" />{m.tour_to_result()}</button>
  {#if next !== null}
    <a class="button" class:primary href={addressOf(next)}><Icon name="forward" />{m.course_continue()}</a>
  {/if}
{/snippet}
{#snippet stop()}
  {#if as === 'all' && guide.at !== null}
    <TourStop {guide}>
      {#if touring}{@render links(true)}{/if}
    </TourStop>
  {/if}
{/snippet}

<Page title={m.replay_page({ name })} footer={false}>
  {#snippet bar()}
    <p class="name" class:quiet={name === ''}><b data-cuts>{name}</b> <span class="quiet">{m.replay_title()}</span></p>
    {#if roomy.current && session.kind === 'record'}
      <Perspectives seats={seatsIn(session)} {as} onchoose={choose} />
    {/if}
  {/snippet}
  <Soon>
    <h1 class="hidden">{m.replay_page({ name })}</h1>
    <ReplayDesk {session} {name} {head} {as} entire={touring && wide.current} onas={roomy.current ? undefined : choose}>
      {#snippet bar()}
        {#if touring}{@render links(false)}{/if}
        {#if puzzle === undefined}
          {#if part.TryAgain !== undefined}<part.TryAgain {session} {id} seq={head.seq} {as} />{/if}
        {:else}
          <a class="button primary" href="/puzzles/{puzzle}"><Icon name="back" />{m.puzzle_back()}</a>
        {/if}
        {@render beside?.()}
      {/snippet}
      {#snippet caption()}
        {#if puzzle !== undefined}<p class="small muted">{m.puzzle_replay_note()}</p>{/if}
        {#if !wide.current}{@render stop()}{/if}
      {/snippet}
      {#snippet aside()}
        {#if wide.current}{@render stop()}{/if}
      {/snippet}
      {#snippet below()}
        {#if session.kind === 'record' && as === 'all'}
          {#if session.record.header['parent'] !== undefined && part.besideParent !== undefined}
            <Later part={part.besideParent}>
              {#snippet children(BesideParent)}
                <BesideParent {session} />
              {/snippet}
            </Later>
          {/if}
          {#if judged.verdict !== null}
            {@const { verdict } = judged}
            <Later part={part.why}>
              {#snippet children(Why)}<Why {session} {verdict} {head} />{/snippet}
            </Later>
            <Later part={() => import('../replay/tour/Tour.svelte')}>
              {#snippet children(Tour)}
                <Soon><Tour index={session.index} {verdict} {guide} /></Soon>
              {/snippet}
            </Later>
          {:else if judged.failed}
            <p role="alert">{m.replay_judge_failed()}</p>
          {:else}
            <p class="eyebrow" role="status">{m.judging_short()}</p>
          {/if}
        {/if}
      {/snippet}
    </ReplayDesk>
  </Soon>
</Page>

<style>
  .name {
    display: flex;
    flex-shrink: 1000;
    gap: var(--s-1);
    min-width: 0;
    white-space: nowrap;
  }
  /* A long name is truncated. The heading has the full name. */
  b {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
