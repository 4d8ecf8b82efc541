<script lang="ts">
  import { onDestroy, onMount, tick, untrack, type Snippet } from 'svelte';
  import { findProtocol } from '#shared/engine/game/protocol-id.ts';
  import type { ClassCard, OpenHomework } from '#shared/wire/class-view.ts';
  import type { RoomCard } from '#shared/wire/room-view.ts';
  import { openGameCopy } from '#client/platform/browser/game-copy.ts';
  import { Lazy } from '#client/platform/browser/lazy.svelte.ts';
  import { goToClass, goToRoom } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { recallName, formatCode, type NamedCredential } from '#client/platform/net/credentials.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import { enterByName, JOIN_METHODS, lookUpCode, type Introduction } from '#client/accounts/join-requests.ts';
  import { JoinBackoff } from '#client/platform/net/join-backoff.svelte.ts';
  import JoinRetryNotice from '#client/ui/parts/JoinRetryNotice.svelte';
  import Page from '#client/ui/parts/Page.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import { JoinQuestions, pinQuestionIn, type JoinAnswer, type PinQuestion } from './join-questions.svelte.ts';
  import { handOver, takeEntry } from './handed-over.ts';
  import AdmissionRequest from './AdmissionRequest.svelte';
  import IdentifierQuestion from './IdentifierQuestion.svelte';
  import WaysIn, { leadsWithAccount } from './WaysIn.svelte';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { isSoloCode } from '#client/platform/net/solo-room-code.ts';

  interface Props {
    code: string;
    of: 'class' | 'room';
    /** Called once the code has been found. The connection is idle from then on. */
    onform?: () => void;
    onentered: () => void;
    /** Lists a class's homework, which can be done without coming to a meeting, for the name that has been typed. */
    homework?: Snippet<[readonly OpenHomework[], string]>;
    /** The homework that the visitor has come for. They then join the class without attending its meeting. */
    assignment?: { readonly title: string; readonly heading: Snippet };
  }
  let { code, of, onform, onentered, homework, assignment }: Props = $props();

  const WORDS = {
    room: {
      title: m.room_title,
      looking: m.join_looking,
      unknown: m.room_unknown,
      unknownWords: m.refusal_unknown_room,
      notHere: m.room_not_here,
      form: m.join_heading,
      button: m.join_button,
      then: m.join_then,
    },
    class: {
      title: m.class_title,
      looking: m.class_looking,
      unknown: m.class_unknown,
      unknownWords: m.class_none_words,
      notHere: m.class_not_here,
      form: m.class_attend_heading,
      button: m.class_attend,
      then: m.class_then,
    },
  };

  const UNKNOWN: ReadonlySet<string> = new Set(['unknown-room', 'unknown-class']);

  /** It loads while the name is typed. */
  const lazyPinStep = new Lazy(() => import('./PinStep.svelte'));

  const protocols = offeredProtocols();
  const { credentials } = untrack(() => JOIN_METHODS[of]);
  /** The people who have joined from this browser before, most recent first. */
  const earlier = untrack(() => credentials.all(code).toReversed());

  let looked = $state.raw<Reply<'look'> | null>(null);
  const carried = takeEntry();
  let name = $state(carried?.name ?? (earlier.length === 0 ? recallName() : ''));
  /** The button was pressed while the code was being looked up. */
  let isPressed = $state(carried?.isPressed ?? false);
  let error = $state<(() => string) | null>(null);
  const questions = new JoinQuestions(() => name);
  const isQuestioned = $derived(questions.current !== null);
  let pinStep = $state.raw<{ readonly said: Introduction; readonly asked: PinQuestion } | null>(null);
  const backoff = new JoinBackoff();
  onDestroy(() => backoff.close());

  const card: ClassCard | null = $derived(looked?.ok === true && 'class' in looked ? looked.class : null);
  const isNameSecond = $derived(card !== null && leadsWithAccount(card));
  const leadsWithHomework = $derived(card?.homework !== undefined && !card.expectsStudents);
  const isJoining = $derived(looked === null ? isPressed : backoff.busy);
  const words = $derived(WORDS[of]);
  const shown = $derived({ code: formatCode(code) });

  async function look(): Promise<void> {
    looked = null;
    const reply = await backoff.ask(() => lookUpCode(code));
    if (reply === null) return;
    // The code may be a class's instead of a room's, or the reverse, and each kind has its own page.
    if (reply.ok && !(of in reply)) {
      handOver({ name, isPressed });
      void (of === 'room' ? goToClass(code) : goToRoom(code));
      return;
    }
    looked = reply;
    // A press on another page's form didn't see that the class leads with an account.
    if (reply.ok && isPressed && !(isNameSecond && carried?.isPressed)) void enter();
    isPressed = false;
  }

  async function enter(answer?: JoinAnswer): Promise<void> {
    if (backoff.busy || questions.isWaiting) return;
    if (name.trim() === '') error = m.join_name_missing;
    else {
      error = null;
      const said = { ...questions.introduce(answer), ...(assignment && { fromHome: true }) };
      const reply = await backoff.ask(() => enterByName(of, code, said));
      if (reply === null) return;
      if (reply.ok) return onentered();
      const asked = pinQuestionIn(reply);
      if (asked !== null) pinStep = { said, asked };
      if (!questions.take(reply) && asked === null) error = () => refusalWords(reply);
    }
    if (pinStep === null) await focusField();
  }

  async function focusField(): Promise<void> {
    await tick();
    document.getElementById(questions.field)?.focus();
  }

  function rename(): void {
    pinStep = null;
    void focusField();
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (looked === null) isPressed = true;
    else void enter();
  }

  function resume(credential: NamedCredential): void {
    credentials.resume(credential);
    credentials.confirm(code);
    onentered();
  }

  function roomWords(card: RoomCard): string {
    const { phase, free, armies } = card;
    if (phase === 'playing') return m.join_playing();
    if (phase === 'over') return m.join_over();
    const seats = findProtocol(protocols, card)?.outline.seats(armies).length;
    return seats === undefined ? '' : m.join_waiting({ free, seats });
  }

  /** What a student can expect, unless the way in says it. */
  function classWords({ locked, joining, rehearsal }: ClassCard): string | null {
    if (rehearsal !== undefined && !locked) return m.rehearsal_join();
    if (locked && assignment === undefined) return m.class_is_locked();
    if (isNameSecond) return null;
    if (joining === 'nobody') return m.class_link_first();
    return assignment === undefined ? m.class_open() : null;
  }

  // Somebody who was sent a replay's address wants the replay, and not a seat.
  onMount(() => void (openGameCopy() || look()));

  $effect(() => {
    if (card !== null) lazyPinStep.prefetch();
    if (looked?.ok === true) untrack(() => onform?.());
  });
</script>

{#snippet offer()}{#if card?.homework}{@render homework?.(card.homework, name)}{/if}{/snippet}

<Page title={assignment?.title ?? words.title(shown)}>
  {#if card?.rehearsal === 'ended'}
    <RoomNote heading={m.rehearsal_ended()} words={m.refusal_rehearsal_ended()} />
  {:else if card !== null && pinStep !== null}
    {const step = $derived({ card, ...pinStep })}
    <Later part={async () => ({ default: await lazyPinStep.load() })}>
      {#snippet children(PinStep)}<PinStep {...step} {onentered} onrename={rename} />{/snippet}
    </Later>
  {:else if looked === null || looked.ok}
    <section class="page-body narrow stack-4">
      {#if assignment !== undefined}
        {@render assignment.heading()}
      {:else}
        <!-- Read out letter by letter, not as a word. -->
        <h1 class="heading-6" aria-label={words.title({ code: [...code].join(' ') })}>{words.title(shown)}</h1>
        {#if looked === null}
          <p class="heading-4 muted" role="status" data-waiting>{words.looking(shown)}</p>
        {:else if 'room' in looked}
          <p class="heading-4">{roomWords(looked.room)}</p>
        {:else if looked.class.name}
          <p class="heading-4 breaks"><bdi>{looked.class.name}</bdi></p>
        {/if}
      {/if}
      {#if card !== null}
        {const expected = $derived(classWords(card))}
        {#if leadsWithHomework && !isNameSecond}{@render offer()}{/if}
        {#if expected !== null}<p class="heading-4">{expected}</p>{/if}
        {#if card.rehearsal === undefined}<WaysIn {card} primary={isNameSecond} />{/if}
        {#if isNameSecond}<p class="muted ruled">{m.way_name()}</p>{/if}
      {/if}
      <form class="slip stack-3 pad-4" novalidate aria-label={words.form()} onsubmit={submit}>
        <TextField
          id="name"
          data-early="name"
          kind="name"
          name="username"
          autocomplete={of === 'class' ? 'username' : 'nickname'}
          label={m.join_name()}
          bind:value={name}
          error={isQuestioned ? null : (error?.() ?? null)}
          note={isQuestioned ? 'way-back' : null}
        />
        {#if questions.current?.code === 'which-student'}
          <IdentifierQuestion {questions} onanswer={(answer: JoinAnswer) => void enter(answer)} />
        {:else if isQuestioned}
          <AdmissionRequest
            {code}
            {questions}
            onanswer={(answer: JoinAnswer) => void enter(answer)}
            onback={onentered}
          />
        {/if}
        {#if backoff.again !== null}
          <JoinRetryNotice again={backoff.again} />
        {:else if !isQuestioned || questions.current?.code === 'which-student'}
          <!-- Any other question has its own buttons. -->
          <button
            class={['button main-button', { primary: !isNameSecond }]}
            data-early="join"
            data-other-label={m.join_joining()}
            aria-disabled={isJoining}
          >
            {isJoining ? m.join_joining() : assignment === undefined ? words.button() : m.join_next()}
          </button>
          {#if !isNameSecond}<p class="quiet small">{words.then()}</p>{/if}
        {/if}
      </form>
      {#each looked === null ? [] : earlier as credential (credential.token)}
        {#if credential.name !== null}
          <button class="button breaks" onclick={() => resume(credential)}>
            {m.door_continue({ name: credential.name })}
          </button>
        {/if}
      {/each}
      {#if !leadsWithHomework || isNameSecond}{@render offer()}{/if}
    </section>
  {:else if looked.code === 'unknown-room' && isSoloCode(code)}
    <RoomNote heading={m.alone_elsewhere()} words={m.alone_elsewhere_words()} />
  {:else if UNKNOWN.has(looked.code)}
    <RoomNote heading={words.unknown(shown)} words={words.unknownWords()} />
  {:else}
    <RoomNote heading={words.notHere(shown)} words={refusalWords(looked)}>
      <button class="button primary" onclick={() => void look()}>{m.room_again()}</button>
    </RoomNote>
  {/if}
</Page>
