<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { LessonRole } from '../../../shared/learning/lessons/goals.ts';
  import { sameName } from '../../../shared/engine/room/names.ts';
  import type { AssignmentCard } from '../../../shared/wire/class-view.ts';
  import { deadlineWords } from '../../ui/words/dates.ts';
  import { HAS_SIGN_IN, withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import LessonIntro from '../../learning/lessons/LessonIntro.svelte';
  import RoleChoice from '../../learning/lessons/RoleChoice.svelte';
  import { homeworkTitle, homeworkWords, taskRulesWords } from '../../ui/words/homework.ts';
  import { recallAttempt, recallName, recallHomeworkName, formatCode } from '../../platform/net/credentials.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { beginAttempt, beginWorksheet } from '../../platform/net/student-requests.ts';
  import {
    classCredentials,
    isPersonalLink,
    recallWorkToken,
    rememberWorkToken,
  } from '../../platform/net/student-credentials.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { tabStorage } from '../../platform/browser/storage.ts';
  import Page from '../../ui/parts/Page.svelte';
  import SignInButton from '../../ui/parts/SignInButton.svelte';
  import TextField from '../../ui/parts/TextField.svelte';
  import { JoinQuestions, type JoinAnswer } from '../../game/room/joining/join-questions.svelte.ts';
  import JoinQuestion from '../../game/room/joining/JoinQuestion.svelte';
  import { goToRoom } from '../../platform/browser/navigation.ts';
  import { offerToDeleteData } from '../../replay/library/LeftBehind.svelte';
  import AssignmentNotices from './AssignmentNotices.svelte';
  import { LiveTerms, type Terms } from './live-terms.svelte.ts';
  import type { IdentityControls } from './StudentIdentity.svelte';
  import Worksheet from './Worksheet.svelte';
  import Fault from '../../ui/parts/Fault.svelte';

  interface Props {
    code: string;
    card: AssignmentCard;
    identity: IdentityControls;
    /** Called when the server no longer agrees with `card`. */
    onstale: () => void;
  }
  let { code, card, identity, onstale }: Props = $props();

  const STALE: ReadonlySet<string> = new Set(['bad-token', 'link-required']);

  const place = untrack(() => identity.place);
  /** The student's token, if the server has recognised it. Otherwise the form asks for a name. */
  const as = untrack(() => (card.name === undefined ? null : (place?.token ?? null)));
  const hasLink = place !== null && isPersonalLink(place);

  const title = $derived(homeworkTitle(card));

  // A different assignment creates a new component.
  let role = $state.raw<LessonRole | null>(untrack(() => ('seats' in card ? (card.seats[0] ?? null) : null)));
  const sheetKey = untrack(() => `worksheet/${code}/${card.assignment}${as === null ? '' : `/${as}`}`);
  /** The token of the open worksheet. It survives a reload, but not the tab, because computers are shared. */
  let token = $state(tabStorage.recall(sheetKey));
  /** The name under which homework was last begun in this browser. Null once somebody else takes over. */
  let last = $state(untrack(() => recallHomeworkName(code)));
  /** Don't prefill the browser's remembered name if it may belong to another student who has just used this browser. */
  let name = $state(untrack(() => last ?? (classCredentials.all(code).length > 0 ? '' : recallName())));
  /** This student's earlier attempt from this browser, which may still be running. */
  const before = $derived.by(() => {
    const isOwn = card.name === undefined ? last !== null : last === null || sameName(last, card.name);
    return isOwn ? recallAttempt(code, card.assignment) : null;
  });
  const live = untrack(
    () => new LiveTerms(code, card, () => token ?? as ?? recallWorkToken(code, card.assignment), onstale),
  );
  const { until = null, yours, extended, deadlines = [] }: Partial<Terms> = $derived(live.terms ?? {});
  /** Of a student whom the server doesn't know yet, the page can't tell whether they have an extension. */
  const isClosed = $derived(live.isClosed && (as !== null || yours === true || extended !== true));
  const questions = new JoinQuestions(() => name);
  let error = $state.raw<(() => string) | null>(null);
  let beginning = $state(false);

  /** `own`: the name under which they say that they have played before. */
  async function begin(answer?: JoinAnswer, own?: string): Promise<void> {
    if (beginning) return;
    if (as === null && name.trim() === '') error = m.assignment_name_missing;
    else {
      beginning = true;
      error = null;
      const said = { ...questions.introduce(answer), name: own ?? name };
      const returning = own !== undefined || name.trim() === last;
      const wish = { code, assignment: card.assignment, ...(as === null ? { ...said, returning } : { as }) };
      const reply = await (role === null ? beginWorksheet(wish) : beginAttempt({ ...wish, role }));
      beginning = false;
      if (reply.ok) {
        if (as === null) rememberWorkToken(code, card.assignment, reply.token);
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

  function openWorksheet(opened: string | null): void {
    token = opened;
    last = recallHomeworkName(code);
    if (opened === null) tabStorage.forget(sheetKey);
    else tabStorage.remember(sheetKey, opened);
  }

  /** The deadline, the link or the need for one may have changed while the worksheet was open. */
  function closeWorksheet(): void {
    openWorksheet(null);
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

  /** Another name may be another student, who must not see the last one's deadline. */
  function rename(typed: string): void {
    name = typed;
    if (recallWorkToken(code, card.assignment) === null) return;
    rememberWorkToken(code, card.assignment, null);
    live.reset();
  }

  async function switchPerson(): Promise<void> {
    last = null;
    rename('');
    await tick();
    document.getElementById('name')?.focus();
  }

  // A refusal is out of date once the assignment has closed, and may be wrong when it opens again.
  $effect(() => {
    if (isClosed) error = null;
  });
</script>

{#snippet heading()}
  <div class="stack-1">
    <p class="eyebrow">{m.assignment_of({ code: formatCode(code) })}</p>
    <h1 class="heading-6 breaks">{title}</h1>
    {#if card.title !== null}<p class="line-2"><Icon name="slip" />{homeworkWords(card)}</p>{/if}
    {#if card.leftOut}<p>{m.homework_left_out()}</p>{/if}
    {#if until !== null}
      {@const time = deadlineWords(until)}
      <p>
        <b>{!live.isClosed && 'lesson' in card ? m.assignment_until({ time }) : m.assignment_deadline({ time })}</b>
      </p>
    {/if}
    {#each yours ? [] : deadlines as { section, until } (section)}
      <p class="breaks"><b>{m.section_due({ section, time: deadlineWords(until) })}</b></p>
    {/each}
  </div>
{/snippet}

{#snippet lastPerson()}
  {#if as === null && last !== null && name === last}
    <p class="line-2">
      <span class="breaks">{m.assignment_last()} <b><bdi>{last}</bdi></b></span>
      <button class="button" type="button" onclick={switchPerson}>{m.door_switch()}</button>
    </p>
  {/if}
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
      {#if hasLink}
        <button class="button" onclick={signOut}>{m.class_sign_out()}</button>
      {/if}
    </div>
  {/if}
  {#if !(hasLink && as !== null) && card.linksOnly !== true}<SignInButton purpose={{ kind: 'study', code }} />{/if}
  {#if card.notAssigned}
    <p class="item-line bold" role="status"><Icon name="person" />{m.refusal_not_assigned()}</p>
  {:else if isClosed}
    {#if yours}{@render lastPerson()}{/if}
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
        {@render lastPerson()}
        <TextField
          id="name"
          label={m.assignment_name()}
          bind:value={() => name, rename}
          error={error?.() ?? null}
          maxlength={100}
          note={questions.current === null ? null : 'way-back'}
        />
        <JoinQuestion
          {questions}
          taken={{ words: m.assignment_taken(), me: m.assignment_me() }}
          onanswer={(answer: JoinAnswer) => void begin(answer)}
          onme={(own: string) => void begin({}, own)}
        />
      {/if}
      <p class="quiet">{m.assignment_seen()}</p>
      <ul class="stack-1">
        {#if 'lesson' in card}
          <li class="item-line"><Icon name="wait" />{m.assignment_alone()}</li>
          <li class="item-line"><Icon name="eye" />{m.assignment_exam()}</li>
          <li class="item-line"><Icon name="first" />{m.assignment_again()}</li>
          {#if !card.leftOut}<li class="item-line"><Icon name="slip" />{m.assignment_marked()}</li>{/if}
        {:else}
          <li class="item-line">
            <Icon name="eye" />{taskRulesWords(card.task)}
          </li>
          <li class="item-line"><Icon name="play" />{m.homework_continue()}</li>
        {/if}
      </ul>
      {#if questions.current?.code !== 'name-taken'}<button
          class="button primary main-button"
          aria-disabled={beginning}
        >
          {'lesson' in card ? m.assignment_begin() : m.homework_begin()}
        </button>{/if}
      <p class="no-gap" role="status">{beginning ? m.home_opening() : ''}</p>
    </form>
  {/if}
  {#if as === null && card.linksOnly === true}<SignInButton purpose={{ kind: 'study', code }} primary />{/if}
  {#if before !== null}<a class="button" href={withBase(`/room/${before}`)}>{m.assignment_before()}</a>{/if}
  {#if as !== null}<p><a class="button" href={withBase(`/class/${code}`)}>{m.assignment_class()}</a></p>{/if}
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
