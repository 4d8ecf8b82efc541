<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import CodeAndStatus from '#client/ui/parts/CodeAndStatus.svelte';
  import Emblem from '#client/ui/parts/Emblem.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Page from '#client/ui/parts/Page.svelte';
  import { currentSittingWords } from '#client/ui/words/gradebook.ts';
  import { attendanceOf } from '#client/ui/words/identities.ts';
  import { isMeetingLive } from '../../meetings/meeting-list.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import StudentWork from '../../marks/standings/StudentWork.svelte';
  import { provideWorkDialog } from '../../meetings/rooms/work-dialog.ts';
  import type { DashboardAddress } from '../../base/dashboard-address.ts';
  import DashboardTabs from './DashboardTabs.svelte';
  import SignOutDialog from './sign-out/SignOutDialog.svelte';

  /** The dashboard's page, with its top bar. It fills the window, so that the agenda's bar can lie along the bottom. */
  interface Props {
    title: string;
    code: string;
    model: ClassModel;
    /** Null until the class has opened. */
    view: DashboardView | null;
    address: DashboardAddress;
    /** The id of the tab panel. */
    panel: string;
    children: Snippet;
  }
  let { title, code, model, view, address, panel, children }: Props = $props();

  provideWorkDialog(StudentWork);

  const hands = $derived(
    view === null || view.otherSection ? 0 : view.students.filter(({ hand }) => hand !== undefined).length,
  );
  let isSigningOut = $state(false);
</script>

{#snippet top()}
  <a class="home tap-line" href={withBase('/')} aria-label={m.title()}>
    <Emblem army={1} /><Emblem army={2} /><Emblem army={3} />
  </a>
  {#if view?.name === undefined && view !== null && view.rehearsal === undefined && model.may('co-instructor')}
    <p class="name muted">
      <button class="bare-button text-button" onclick={() => (address.tab = 'settings')}>
        {m.dashboard_name_class()}
      </button>
    </p>
  {:else}
    <p class="name heading-3 one-line" title={view?.name} data-cuts><bdi>{view?.name ?? m.title()}</bdi></p>
  {/if}
  {#if view !== null}
    <div class="tabs"><DashboardTabs bind:tab={address.tab} {panel} {hands} /></div>
    {const { here, all } = $derived(attendanceOf(view))}
    {#if address.tab !== 'teach' && isMeetingLive(view)}
      <button class="live bare-button text-button tap-line" onclick={() => address.showStep()}>
        <span class="chip soft-good">{m.dashboard_live({ meeting: view.meeting })}</span>
      </button>
    {:else if !view.recess}
      <p class="online muted one-line" data-cuts>
        {#if view.meeting > 1 || view.sittings}<span>{currentSittingWords(view)}</span> ·{/if}
        <span>{here === all ? m.dashboard_online_all({ here }) : m.dashboard_online({ here, all })}</span>
      </p>
    {/if}
  {/if}
  <div class="code row-2"><CodeAndStatus {code} {model} terse /></div>
  {#if view !== null && !view.otherSection}
    <a class="button new-tab" href={withBase(`/desk/${code}/wall`)} target="_blank" aria-label={m.plan_wall_open()}>
      <Icon name="screen" /><span>{m.dashboard_projector()}</span>
    </a>
  {/if}
{/snippet}

{#snippet menu()}
  <a class="button" href={withBase('/board')} target="_blank"><Icon name="fork" />{m.empty_board_link()}</a>
  <button class="button" onclick={() => (isSigningOut = true)}>{m.sign_in_out()}</button>
{/snippet}

<div class="frame">
  <Page {title} seat={top} bar={menu} footer={address.tab === 'settings'}>{@render children()}</Page>
</div>
{#if isSigningOut}<SignOutDialog onclose={() => (isSigningOut = false)} />{/if}

<style>
  .frame,
  .frame > :global(main) {
    display: flex;
    flex: 1;
    flex-direction: column;
  }
  .frame {
    min-height: 100vh;
    min-height: 100dvh;
  }
  .frame > :global(header.seated.row-2) {
    gap: 0 var(--s-3);
    padding: 0 var(--s-2) 0 var(--s-5);
    background: var(--raised);
    box-shadow: 0 1px var(--edge);
  }
  .frame > :global(header.seated > button.button.square) {
    margin-left: calc(-1 * var(--s-2));
  }
  .home {
    gap: 2px;
  }
  .home :global(.emblem) {
    width: 1.05rem;
    height: 1.05rem;
  }
  .name {
    flex: 100 1 0;
    max-width: max-content;
    white-space: nowrap;
  }
  .name.one-line {
    min-width: 4rem;
  }
  .tabs {
    display: flex;
    flex: 1 0 auto;
    align-self: stretch;
  }
  .code {
    margin-left: auto;
  }
  .new-tab {
    flex: none;
    padding: 0 var(--s-3);
  }
  @media (pointer: fine) {
    .new-tab {
      min-height: 2.25rem;
    }
  }
  @media not all and (min-width: 62rem) {
    .frame > :global(header.seated.row-2) {
      flex-wrap: wrap;
    }
    .name {
      max-width: none;
    }
    .tabs {
      flex: 1 1 100%;
      order: 1;
      min-width: 0;
    }
  }
  @media (max-width: 36rem) {
    .frame > :global(header.seated.row-2) {
      gap: 0 var(--s-2);
      padding: 0 var(--s-1) 0 var(--s-3);
    }
    .home,
    .online,
    .new-tab span {
      display: none;
    }
    .new-tab {
      border-color: transparent;
    }
    .live {
      flex-basis: 100%;
      order: 2;
    }
  }
</style>
