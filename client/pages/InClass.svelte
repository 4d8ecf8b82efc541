<script lang="ts">
  import { untrack } from 'svelte';
  import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { focusContent } from '../platform/browser/keep-focus.ts';
  import OwnTerm from '../class/marks/student/OwnTerm.svelte';
  import { m } from '#messages';
  import Later from '../ui/parts/Later.svelte';
  import { connectTo } from '../platform/net/kept-connections.ts';
  import { formatCode, type Credential } from '../platform/net/credentials.ts';
  import { playableProtocols } from '../protocol.ts';
  import { refusalWords } from '../ui/words/refusals.ts';
  import SignedOut from '../class/people/student/SignedOut.svelte';
  import type { IdentityControls } from '../class/people/student/StudentIdentity.svelte';
  import Dialog from '../ui/parts/Dialog.svelte';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import ClassBar from '../class/whole/student/ClassBar.svelte';
  import { ClassModel } from '../class/base/class-model.svelte.ts';
  import HandButton from '../class/meetings/student/HandButton.svelte';
  import OutOfClass from '../class/whole/student/OutOfClass.svelte';
  import NoticeBoard from '../game/room/notices/NoticeBoard.svelte';
  import RehearsalBadge from '../class/meetings/rehearsal/RehearsalBadge.svelte';
  import { tabTitle } from '../game/room/tab-title.ts';
  import SeatBar, { hasSeatBar } from '../game/seat/SeatBar.svelte';
  import SoundSwitch from '../game/seat/SoundSwitch.svelte';
  import { modelOfPage } from './detour.svelte.ts';

  let { credential, identity }: { credential: Credential; identity: IdentityControls } = $props();

  const { release: onswitch, signOut: onsignout, signInAgain } = $derived(identity);

  const protocols = playableProtocols();
  // The model is created only once, because a different credential creates a new component.
  const model = untrack(() =>
    modelOfPage(credential, () => new ClassModel(protocols, connectTo(credential.code), credential)),
  );

  let showsMarks = $state(false);
  let isSettingPin = $state(false);

  const code = $derived(formatCode(credential.code));
  const trouble = $derived(model.trouble);
  const view = $derived(model.view);
  const playing = $derived([...model.rooms.values()].some((room) => room.view?.phase === 'playing'));
  const isPuzzle = $derived(view?.role === 'student' && view.warmUp !== null);
  const room = $derived(view?.role === 'student' && view.place !== null ? model.rooms.get(view.place.room) : undefined);
  const seated = $derived(room !== undefined && view?.rehearsal !== 'ended' && hasSeatBar(room) ? room : null);

  /** Whether the student has no game, puzzle or question that choosing a PIN would keep them from. */
  function isIdle({ absent, recess, activity, quiz }: StudentView): boolean {
    if (absent ?? recess) return true;
    const { hasPuzzle, votes, ticket } = traitsOf(activity);
    const isAnswering = ticket === 'open' || (quiz !== null && quiz.answered < quiz.size);
    return activity.games !== 'on' && !hasPuzzle && votes === null && !isAnswering;
  }

  function attend(): void {
    model.attend();
    focusContent();
  }
</script>

{#snippet hand()}
  {#if view?.role === 'student' && trouble === null && !view.absent && !view.recess}<HandButton {model} {view} />{/if}
{/snippet}
{#snippet seat()}
  {#if seated !== null}<SeatBar model={seated} />{@render hand()}{/if}
{/snippet}

<Page
  title={tabTitle(protocols, seated, m.class_title({ code }))}
  footer={!playing && !isPuzzle}
  seat={seated === null ? undefined : seat}
>
  {#snippet bar()}
    <ClassBar
      {model}
      code={credential.code}
      onpin={() => (isSettingPin = true)}
      onmarks={() => (showsMarks = true)}
      {onswitch}
      {onsignout}
    />
    {#if seated !== null}<SoundSwitch view={seated.view} />{:else}{@render hand()}{/if}
  {/snippet}
  {#if trouble !== null}
    {#if trouble === 'removed' ? model.elsewhere : trouble.code === 'bad-token'}
      <SignedOut onagain={signInAgain} />
    {:else}
      <RoomNote
        heading={trouble === 'removed' ? m.class_removed() : m.class_not_here({ code })}
        words={trouble === 'removed' ? m.class_removed_words() : refusalWords(trouble)}
      >
        <button class="button primary" onclick={onsignout}>{m.class_enter_anew()}</button>
      </RoomNote>
    {/if}
  {:else if view === null}
    <p class="muted waiting-note" role="status">{m.class_entering()}</p>
  {:else if view.rehearsal === 'ended'}
    <RoomNote heading={m.rehearsal_ended()} words={m.refusal_rehearsal_ended()} />
  {:else if view.role === 'instructor'}
    <RoomNote heading={m.class_is_desk()} words={m.class_is_desk_words()} />
  {:else if view.needsPin && isIdle(view)}
    {const name = $derived(view.name ?? '')}
    <Later part={() => import('../class/people/student/FirstPin.svelte')}>
      {#snippet children(FirstPin)}<FirstPin {credential} {name} {onswitch} onset={focusContent} />{/snippet}
    </Later>
  {:else}
    {#if view.rehearsal === 'on'}<RehearsalBadge />{/if}
    {#if view.absent || (view.recess && model.debrief.cursor === null)}
      <NoticeBoard {model} />
      <OutOfClass {view} onattend={attend} onmarks={() => (showsMarks = true)} />
    {:else}
      <Later part={() => import('./StudentPages.svelte')}>
        {#snippet children(StudentPages)}
          <StudentPages {model} {view} {onswitch} onmarks={() => (showsMarks = true)} />
        {/snippet}
      </Later>
    {/if}
    {#if showsMarks}
      <Dialog title={m.own_term()} onclose={() => (showsMarks = false)} low roomy>
        <OwnTerm {model} {view} />
      </Dialog>
    {/if}
  {/if}
  {#if isSettingPin && view?.role === 'student' && trouble === null}
    {const { name, hasPin } = $derived(view)}
    <Later quiet part={() => import('../class/people/student/PinDialog.svelte')}>
      {#snippet children(PinDialog)}
        <PinDialog {credential} name={name ?? ''} isFirst={!hasPin} onclose={() => (isSettingPin = false)} />
      {/snippet}
    </Later>
  {/if}
</Page>
