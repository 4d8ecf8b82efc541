<script lang="ts">
  import { untrack } from 'svelte';
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import { findMeeting } from '#shared/class/meetings/meeting-list.ts';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import { m } from '#messages';
  import { LiveQuery } from '#client/class/base/fetched.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import { dayWords } from '#client/ui/words/dates.ts';
  import { meetingTitle } from '#client/class/meetings/meeting-list.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import NamesSwitch from '#client/class/base/parts/NamesSwitch.svelte';
  import OutcomesSwitch from '#client/class/meetings/rooms/OutcomesSwitch.svelte';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import MeetingDetails from './MeetingDetails.svelte';
  import { headlineWords } from '#client/class/recap/model/words.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';

  /** A meeting that has been taught opens on its recap, and any other on its agenda. Another meeting creates a new component. */
  interface Props extends DashboardProps {
    key: MeetingKey;
    address: DashboardAddress;
    onlead: (session: string, from?: DebriefPosition) => void;
    onback: () => void;
  }
  let { model, view, key, address, onlead, onback }: Props = $props();

  const summary = $derived(findMeeting(view.meetings, key));
  let last = untrack(() => summary);
  const title = $derived.by(() => {
    last = summary ?? last;
    return last === undefined ? '' : meetingTitle(view, last);
  });
  const meeting = $derived(summary?.number ?? 0);
  const games = $derived(view.played.filter((game) => game.meeting === meeting && !game.gone).length);
  const isTaught = $derived(games > 0 || (summary?.began ?? null) !== null);
  const showsRecap = $derived(isTaught && !address.showsDetails);

  const ofSection = $derived(
    view.sittings?.findLastIndex((one) => one.meeting === meeting && one.section === address.section),
  );
  const asked = $derived(address.sitting ?? (address.section === null ? 0 : (ofSection ?? -1) + 1));

  function changes(): string | null {
    if (!showsRecap || model.status.state !== 'online') return null;
    const playing = [...model.rooms.values()].filter((room) => room.view?.phase === 'playing').length;
    const progress = meeting === view.meeting && [view.agenda.at, view.discussion?.stage, playing];
    return [asked, games, view.sittings?.length, progress].join();
  }
  const fetched = new LiveQuery(
    () => model.request('recap', { meeting, ...(asked > 0 && { sitting: asked }) }),
    changes,
    // While the meeting is on, a large class ends a game every second.
    { pause: () => (meeting === view.meeting && view.agenda.games === 'on' ? 10_000 : 0) },
  );
  const recap = $derived(showsRecap ? fetched.answer?.recap : undefined);
  const loadRecap = () => import('#client/class/recap/Recap.svelte');
  // The code loads while the server answers. `Later` reports a failure.
  if (untrack(() => showsRecap)) loadRecap().catch(() => undefined);
  /** An assistant may have no sitting of this meeting. */
  const hasNone = $derived(fetched.refusal?.code === 'unknown-meeting');
  const hasGames = $derived(recap === undefined ? games > 0 && !hasNone : recap.games.length > 0);
</script>

{#snippet details()}<MeetingDetails {model} {view} {key} {onback} />{/snippet}

<header class="line-1-2">
  <button class="button plain square" aria-label={m.meetings_all()} title={m.meetings_all()} onclick={onback}>
    <Icon name="back" />
  </button>
  <h2 class="heading-5 breaks no-outline" tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>{title}</h2>
  {#if recap !== undefined}
    {const { sitting, sittings, came } = $derived(recap)}
    {#if sittings.length > 1}
      <select
        class="select"
        aria-label={m.recap_sitting()}
        bind:value={() => sitting.number, (number: number) => address.openSitting(number)}
      >
        {#each sittings as { number, section, began } (number)}
          <option value={number}>{[section, began && dayWords(began)].filter(Boolean).join(' · ')}</option>
        {/each}
      </select>
    {/if}
    {const about = $derived(sittings.length > 1 ? [] : [sitting.section, sitting.began && dayWords(sitting.began)])}
    <p class="small muted"><bdi>{[...about, m.recap_came({ count: came })].filter(Boolean).join(' · ')}</bdi></p>
    {#if hasGames}<p class="headline heading-4">{headlineWords(recap, hidden.outcomes)}</p>{/if}
  {/if}
  {#if isTaught}
    <p class="acts wrap-2">
      {#if hasGames}
        <button class="button" onclick={() => (address.showsDetails = showsRecap)}>
          {showsRecap ? m.recap_details() : m.recap_open()}
        </button>
      {/if}
      <NamesSwitch /><OutcomesSwitch />
    </p>
  {/if}
</header>
{#if !showsRecap || hasNone}
  {@render details()}
{:else if recap !== undefined}
  <Later part={loadRecap}>
    {#snippet children(Recap)}
      {#key recap.sitting.number}
        <Recap {model} {view} {meeting} {recap} {onlead} onteach={() => address.showStep()} children={details} />
      {/key}
    {/snippet}
  </Later>
{:else if fetched.refusal !== null}
  <Fault of={fetched.refusal} />
  <p><button class="button" onclick={() => void fetched.refresh()}>{m.keep_again()}</button></p>
{:else}
  <p class="muted waiting-note" role="status">{m.keep_coming()}</p>
{/if}

<style>
  header {
    margin-block: calc(-1 * var(--s-1)) calc(-1 * var(--s-2));
  }
  .headline {
    margin-left: var(--s-2);
  }
  .acts {
    margin-left: auto;
  }
  @media (max-width: 36rem) {
    .acts {
      margin-left: 0;
    }
  }
</style>
