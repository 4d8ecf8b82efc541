<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import { sameName } from '#shared/engine/room/names.ts';
  import type { AssignmentCard } from '#shared/wire/class-view.ts';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { HAS_SIGN_IN, withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import LessonIntro from '#client/learning/lessons/LessonIntro.svelte';
  import RoleChoice from '#client/learning/lessons/RoleChoice.svelte';
  import { homeworkTitle, homeworkWords, taskRulesWords } from '#client/ui/words/homework.ts';
  import { recallName, formatCode } from '#client/platform/net/credentials.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { beginAttempt, beginWorksheet } from '#client/accounts/student-requests.ts';
  import {
    classCredentials,
    credentialsNamed,
    isPersonalLink,
    recallAttempt,
  } from '#client/accounts/student-credentials.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { tabStorage } from '#client/platform/browser/storage.ts';
  import Page from '#client/ui/parts/Page.svelte';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { JoinQuestions, type JoinAnswer } from '#client/game/room/joining/join-questions.svelte.ts';
  import JoinQuestion from '#client/game/room/joining/JoinQuestion.svelte';
  import { goToRoom } from '#client/platform/browser/navigation.ts';
  import { offerToDeleteData } from '#client/replay/library/LeftBehind.svelte';
  import AssignmentNotices from './AssignmentNotices.svelte';
  import DeviceButton from '../../people/student/DeviceButton.svelte';
  import EarlierTry from '../../people/student/EarlierTry.svelte';
  import { signOutWords } from '../../people/student/sign-out-words.ts';
  import { LiveTerms, type Terms } from './live-terms.svelte.ts';
  import type { IdentityControls } from '../../people/student/StudentIdentity.svelte';
  import Worksheet from './Worksheet.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  interface Props {
    code: string;
    card: AssignmentCard;
    identity: IdentityControls;
    /** Called when the server no longer agrees with `card`. */
    onstale: () => void;
  }
  let { code, card, identity, onstale }: Props = $props();

  const uid = $props.id();
  const STALE: ReadonlySet<string> = new Set(['bad-token', 'link-required']);

  const credential = untrack(() => identity.credential);
  /** The student's token, if the server has recognised it. Otherwise the form asks for a name. */
  const as = untrack(() => (card.name === undefined ? null : (credential?.token ?? null)));
  const hasLink = credential !== null && isPersonalLink(credential);

  const title = $derived(homeworkTitle(card));

  // A different assignment creates a new component.
  let role = $state.raw<LessonRole | null>(untrack(() => ('seats' in card ? (card.seats[0] ?? null) : null)));
  const sheetKeyOf = (device: string | null): string => `worksheet/${code}/${card.assignment}/${device}`;
  const sheetKey = untrack(() => sheetKeyOf(as));
  /** The token of the open worksheet. It survives a reload. */
  let token = $state(tabStorage.recall(sheetKey));
  /** Don't prefill the browser's remembered name if it may belong to another student who has just used this browser. */
  let name = $state(untrack(() => (classCredentials.all(code).length > 0 ? '' : recallName())));
  /** This student's earlier attempt from this browser, which may still be running. */
  const before = untrack(() => recallAttempt(code, card.assignment));
  const live = untrack(() => new LiveTerms(code, card, () => as, onstale));
  const { until = null, yours, extended, deadlines = [] }: Partial<Terms> = $derived(live.terms ?? {});
  /** Of a student whom the server doesn't know yet, the page can't tell whether they have an extension. */
  const isClosed = $derived(live.isClosed && (as !== null || extended !== true));
  const questions = new JoinQuestions(() => name);
  let error = $state.raw<(() => string) | null>(null);
  let beginning = $state(false);
  const isUsedHere = $derived(credentialsNamed(code, name).some((one) => one.token !== credential?.token));

  /** `own`: the name under which they say that they have worked before. */
  async function begin(answer?: JoinAnswer, own?: string): Promise<void> {
    if (beginning) return;
    if (as === null && name.trim() === '') error = m.assignment_name_missing;
    else {
      beginning = true;
      error = null;
      const said = { ...questions.introduce(answer), name: own ?? name, returning: own !== undefined };
      const wish = { code, assignment: card.assignment, ...(as === null ? said : { as }) };
      const reply = await (role === null ? beginWorksheet(wish) : beginAttempt({ ...wish, role }));
      beginning = false;
      if (reply.ok) {
        if (role === null) openWorksheet(reply.token);
        else await goToRoom(reply.code);
        return;
      }
      if (STALE.has(reply.code)) return onstale();
      if (!questions.take(reply)) error = () => refusalWords(reply);
    }
    await tick();
    document.getElementById(questions.field)?.focus();
  }

  /** Somebody who has used this browser before continues on their own device's credential. */
  function beginAs(own: string): void {
    const earlier = credentialsNamed(code, name).find(
      (one) => one.token !== credential?.token && sameName(one.name ?? '', own),
    );
    if (earlier === undefined) void begin({}, own);
    else {
      classCredentials.resume(earlier);
      identity.refresh();
    }
  }

  function openWorksheet(opened: string): void {
    tabStorage.remember(sheetKeyOf(as ?? opened), opened);
    // Under a typed name, the token has also become this tab's credential.
    if (as === null) identity.refresh();
    else token = opened;
  }

  /** The deadline, the link or the need for one may have changed while the worksheet was open. */
  function closeWorksheet(): void {
    tabStorage.forget(sheetKey);
    onstale();
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void begin();
  }

  function signOut(): void {
    identity.signOut();
    void offerToDeleteData();
  }

  // A refusal is out of date once the assignment has closed, and may be wrong when it opens again.
  $effect(() => {
    if (isClosed) error = null;
  });
</script>

{#snippet heading()}
  <div class="stack-1">
    <p class="eyebrow">{m.assignment_of({ code: formatCode(code) })}</p>
    <h1 class="heading-6 breaks"><bdi>{title}</bdi></h1>
    {#if card.title !== null}
      <p class="line-2"><Icon name="slip" />{homeworkWords(card)}</p>
    {/if}
    {#if card.leftOut}<p>{m.homework_left_out()}</p>{/if}
    {#if until !== null}
      {const time = $derived(deadlineWords(until))}
      <p>
        <b>{!live.isClosed && 'lesson' in card ? m.assignment_until({ time }) : m.assignment_deadline({ time })}</b>
      </p>
    {/if}
    {#each yours ? [] : deadlines as { section, until } (section)}
      <p class="breaks"><b>{m.section_due({ section, time: deadlineWords(until) })}</b></p>
    {/each}
  </div>
{/snippet}

{#snippet useCode(onskip: () => void)}
  {#if !isUsedHere}<DeviceButton kind="enter" {name} label={m.door_yes_code()} {onskip} />{/if}
{/snippet}

{#snippet closed()}
  <p class="item-line bold" role="alert">
    <Icon name="close" />{live.hasPassed ? m.assignment_passed() : m.refusal_assignment_closed()}
  </p>
{/snippet}

{#snippet start()}
  {#if hasLink && as === null}<p class="fault-text" role="alert">{m.refusal_bad_personal_link()}</p>{/if}
  {#if card.name !== undefined}
    <div class="line-2">
      <p class="bold breaks">{m.door_continue({ name: card.name })}</p>
      <button class="button" onclick={identity.release}>{m.door_switch()}</button>
    </div>
  {/if}
  {#if !(hasLink && as !== null) && card.linksOnly !== true}<SignInButton purpose={{ kind: 'study', code }} />{/if}
  {#if card.notAssigned}
    <p class="item-line bold" role="status"><Icon name="person" />{m.refusal_not_assigned()}</p>
  {:else if isClosed}
    {@render closed()}
    {#if before !== null}<p>{m.assignment_finish()}</p>{/if}
  {:else if card.linksOnly === true && as === null}
    <p class="item-line bold" role="status">
      <Icon name="person" />{HAS_SIGN_IN ? m.sign_in_needed() : m.assignment_link_needed()}
    </p>
  {:else}
    {#if live.isClosed && deadlines.length === 0}<p class="bold">{m.assignment_extended_only()}</p>{/if}
    {#if 'seats' in card}<RoleChoice of={card.lesson} seats={card.seats} bind:role />{/if}
    <form class="stack-3" onsubmit={submit} novalidate>
      {#if as !== null}
        <Fault of={error} />
      {:else}
        <TextField
          id="name"
          label={m.assignment_name()}
          bind:value={name}
          error={error?.() ?? null}
          maxlength={100}
          note={questions.current === null ? null : 'way-back'}
        />
        <JoinQuestion
          {questions}
          taken={{ words: m.door_taken(), me: isUsedHere ? m.door_confirm() : m.door_yes_no_code() }}
          onanswer={(answer: JoinAnswer) => void begin(answer)}
          instead={useCode}
          onme={beginAs}
        />
      {/if}
      {#if card.triedElsewhere}<p class="callout">{m.device_tried_elsewhere()}</p>{/if}
      {#if 'lesson' in card && (card.provisional || (questions.current?.code === 'name-taken' && !isUsedHere))}
        <EarlierTry />
      {/if}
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
          {#if !live.isLate}
            <li class="item-line"><Icon name="play" />{m.homework_continue()}</li>
          {/if}
        {/if}
      </ul>
      {#if questions.current?.code !== 'name-taken'}
        <button class="button primary main-button" aria-disabled={beginning}>
          {'lesson' in card ? m.assignment_begin() : m.homework_begin()}
        </button>
      {/if}
      <p class="no-gap" role="status">{beginning ? m.home_opening() : ''}</p>
    </form>
  {/if}
  {#if as === null && card.linksOnly === true}<SignInButton purpose={{ kind: 'study', code }} primary />{/if}
  {#if before !== null}<a class="button" href={withBase(`/room/${before}`)}>{m.assignment_before()}</a>{/if}
  {#if as !== null}
    <div class="stack-1 ruled">
      <p class="wrap-2">
        <a class="button" href={withBase(`/class/${code}`)}>{m.assignment_class()}</a>
        <DeviceButton kind="add" />
        {#if live.terms?.provisional}<DeviceButton kind="unknown" />{/if}
        {#if hasLink}
          <button class="button" aria-describedby={uid} onclick={signOut}>{m.class_sign_out()}</button>
        {:else}
          <SureButton sure={m.class_sign_out_sure()} describedby={uid} onsure={signOut}>
            {m.class_sign_out()}
          </SureButton>
        {/if}
      </p>
      <p class="quiet small" id={uid}>{signOutWords(hasLink)}</p>
    </div>
  {:else if questions.current?.code !== 'name-taken'}
    <p><DeviceButton kind="enter" {name} /></p>
  {/if}
{/snippet}

<Page {title} footer={token === null}>
  <AssignmentNotices {code} {live} />
  {#if 'lesson' in card}
    <LessonIntro lesson={card.lesson} {role} {heading}>{@render start()}</LessonIntro>
  {:else if token === null}
    <article class="page-body narrow stack-4">{@render heading()}{@render start()}</article>
  {:else}
    <Worksheet
      {code}
      assignment={card.assignment}
      {token}
      {title}
      task={card.task}
      {live}
      {closed}
      onleave={closeWorksheet}
    />
  {/if}
</Page>
