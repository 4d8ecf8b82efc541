<script lang="ts">
  import { untrack } from 'svelte';
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import type { AssignmentCard } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { rememberAttemptRoom } from '#client/accounts/student-credentials.ts';
  import { beginAttempt } from '#client/accounts/student-requests.ts';
  import LessonIntro from '#client/learning/lessons/LessonIntro.svelte';
  import RoleChoice from '#client/learning/lessons/RoleChoice.svelte';
  import { withBase } from '#client/platform/browser/base.ts';
  import { goToRoom } from '#client/platform/browser/navigation.ts';
  import { tabStorage } from '#client/platform/browser/storage.ts';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import { sharedRequester } from '#client/platform/net/kept-connections.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { offerToDeleteData } from '#client/replay/library/LeftBehind.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import Page from '#client/ui/parts/Page.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { homeworkTitle, taskRulesWords } from '#client/ui/words/homework.ts';
  import type { IdentityControls } from '../../people/student/StudentIdentity.svelte';
  import AssignmentHeading from './AssignmentHeading.svelte';
  import AssignmentNotices from './AssignmentNotices.svelte';
  import { LiveTerms } from './live-terms.svelte.ts';
  import Worksheet from './Worksheet.svelte';

  /** An assignment as a signed-in student sees it, from where they begin it or go on with it. */
  interface Props {
    credential: Credential;
    card: AssignmentCard;
    identity: IdentityControls;
    /** Called when the server no longer agrees with `card`. */
    onstale: () => void;
  }
  let { credential, card, identity, onstale }: Props = $props();

  const uid = $props.id();

  // A different assignment or student creates a new component.
  const { code, token } = untrack(() => credential);
  const { assignment, name = '', attempt } = untrack(() => card);
  const title = $derived(homeworkTitle(card));
  const live = untrack(() => new LiveTerms(code, card, token, onstale));

  let role = $state.raw<LessonRole | null>(untrack(() => ('seats' in card ? (card.seats[0] ?? null) : null)));
  const sheetKey = `worksheet/${code}/${assignment}/${token}`;
  /** The owner of the open worksheet's drafts, or null while it is closed. It survives a reload. */
  let sheetOwner = $state(tabStorage.recall(sheetKey));
  let refusal = $state.raw<Failure | null>(null);
  let isBeginning = $state(false);
  let isSettingPin = $state(false);

  async function begin(): Promise<void> {
    if (isBeginning) return;
    isBeginning = true;
    refusal = null;
    const failure = await (role === null ? openWorksheet() : openAttempt(role));
    isBeginning = false;
    if (failure?.code === 'bad-token') onstale();
    else refusal = failure;
  }

  async function openAttempt(role: LessonRole): Promise<Failure | null> {
    const reply = await beginAttempt({ code, assignment, token, role });
    if (!reply.ok) return reply;
    await goToRoom(reply.code);
    return null;
  }

  async function openWorksheet(): Promise<Failure | null> {
    const reply = await sharedRequester(code)('beginWorksheet', { code, assignment, token });
    if (!reply.ok) return reply;
    tabStorage.remember(sheetKey, token);
    sheetOwner = token;
    return null;
  }

  /** The deadline may have changed while the worksheet was open. */
  function closeWorksheet(): void {
    tabStorage.forget(sheetKey);
    onstale();
  }

  function showResult(room: string): void {
    rememberAttemptRoom(credential, room);
    void goToRoom(room);
  }

  function signOut(): void {
    identity.signOut();
    void offerToDeleteData();
  }

  // A refusal is out of date once the assignment has closed, and may be wrong when it opens again.
  $effect(() => {
    if (live.isClosed) refusal = null;
  });
</script>

{#snippet heading()}<AssignmentHeading {code} {card} {live} />{/snippet}

{#snippet closed()}
  <p class="item-line bold" role="alert">
    <Icon name="close" />{live.hasPassed ? m.assignment_passed() : m.refusal_assignment_closed()}
  </p>
{/snippet}

{#snippet beginButton(label: string)}
  <Fault of={refusal} />
  <button class="button primary main-button" aria-disabled={isBeginning} onclick={() => void begin()}>{label}</button>
  <p class="no-gap" role="status">{isBeginning ? m.home_opening() : ''}</p>
{/snippet}

{#snippet rules()}
  <p class="quiet">{m.assignment_seen()}</p>
  <ul class="stack-1">
    {#if 'lesson' in card}
      <li class="item-line"><Icon name="wait" />{m.assignment_alone()}</li>
      <li class="item-line"><Icon name="eye" />{m.assignment_exam()}</li>
      <li class="item-line"><Icon name="first" />{m.assignment_again()}</li>
      {#if !card.leftOut}
        <li class="item-line"><Icon name="slip" />{m.assignment_marked()}</li>
      {/if}
    {:else}
      <li class="item-line"><Icon name="eye" />{taskRulesWords(card.task)}</li>
      <li class="item-line"><Icon name="play" />{m.homework_continue()}</li>
    {/if}
  </ul>
{/snippet}

{#snippet start()}
  <div class="line-2">
    <p class="breaks">
      {m.class_waiting_as()} <b><bdi>{name}</bdi></b>
    </p>
    <button class="button" onclick={identity.release}>{m.door_switch()}</button>
  </div>
  {#if card.notAssigned}
    <p class="item-line bold" role="status"><Icon name="person" />{m.refusal_not_assigned()}</p>
  {:else if attempt?.isOver === false}
    {#if live.isClosed}{@render closed()}{/if}
    <div class="stack-3">
      <p>{m.assignment_unfinished()}</p>
      {@render beginButton(m.assignment_resume())}
    </div>
  {:else if live.isClosed}
    {@render closed()}
  {:else}
    {#if 'seats' in card}<RoleChoice of={card.lesson} seats={card.seats} bind:role />{/if}
    <div class="stack-3">
      {@render rules()}
      {@render beginButton(
        'lesson' in card ? m.assignment_begin() : card.begun ? m.homework_go_on() : m.homework_begin(),
      )}
    </div>
  {/if}
  {#if attempt?.isOver}
    <button class="button" onclick={() => showResult(attempt.room)}>{m.assignment_result()}</button>
  {/if}
  <div class="stack-1 ruled">
    <p class="wrap-2">
      <a class="button" href={withBase(`/class/${code}`)}>{m.assignment_class()}</a>
      <button class="button" aria-haspopup="dialog" onclick={() => (isSettingPin = true)}>{m.pin_set_new()}</button>
      <SureButton sure={m.class_sign_out_sure()} describedby={uid} onsure={signOut}>{m.class_sign_out()}</SureButton>
    </p>
    <p class="quiet small" id={uid}>{m.sign_out_words()}</p>
  </div>
{/snippet}

<Page {title} footer={sheetOwner === null}>
  <AssignmentNotices {code} {live} />
  {#if 'task' in card && sheetOwner !== null}
    <Worksheet
      {code}
      {assignment}
      {token}
      owner={sheetOwner}
      {title}
      task={card.task}
      {live}
      {closed}
      onleave={closeWorksheet}
      onsigninagain={identity.signInAgain}
    />
  {:else if card.needsPin}
    <Later part={() => import('../../people/student/FirstPin.svelte')}>
      {#snippet children(FirstPin)}
        <FirstPin {credential} {name} onswitch={identity.release} onset={onstale} />
      {/snippet}
    </Later>
  {:else if 'lesson' in card}
    <LessonIntro lesson={card.lesson} {role} {heading}>{@render start()}</LessonIntro>
  {:else}
    <article class="page-body narrow stack-4">{@render heading()}{@render start()}</article>
  {/if}
  {#if isSettingPin}
    <Later quiet part={() => import('../../people/student/PinDialog.svelte')}>
      {#snippet children(PinDialog)}<PinDialog {credential} {name} onclose={() => (isSettingPin = false)} />{/snippet}
    </Later>
  {/if}
</Page>
