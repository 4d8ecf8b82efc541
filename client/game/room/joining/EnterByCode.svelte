<script lang="ts">
  import { onDestroy, onMount, tick, untrack, type Snippet } from 'svelte';
  import { findProtocol } from '#shared/engine/game/protocol-id.ts';
  import type { ClassCard, OpenHomework } from '#shared/wire/class-view.ts';
  import type { RoomCard } from '#shared/wire/room-view.ts';
  import { HAS_SIGN_IN } from '#client/platform/browser/base.ts';
  import { openGameCopy } from '#client/platform/browser/game-copy.ts';
  import { goToClass, goToRoom } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { recallName, formatCode, type NamedCredential } from '#client/platform/net/credentials.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import { enterByName, JOIN_METHODS, lookUpCode } from '#client/accounts/join-requests.ts';
  import { JoinBackoff } from '#client/platform/net/join-backoff.svelte.ts';
  import JoinRetryNotice from '#client/ui/parts/JoinRetryNotice.svelte';
  import Page from '#client/ui/parts/Page.svelte';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import { JoinQuestions, type JoinAnswer } from './join-questions.svelte.ts';
  import { handOver, takeEntry } from './handed-over.ts';
  import AdmissionRequest from './AdmissionRequest.svelte';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { isSoloCode } from '#client/platform/net/solo-room-code.ts';

  interface Props {
    code: string;
    of: 'class' | 'room';
    /** Called once the code has been found. The connection is idle from then on. */
    onform?: () => void;
    onentered: () => void;
    /** Lists a class's homework, which can be done without joining, for the name that has been typed. */
    homework?: Snippet<[readonly OpenHomework[], string]>;
    /** Another way in, for the name that has been typed. It is shown under the form, or as an answer with this label. */
    instead?: Snippet<[name: string, label?: string, onskip?: () => void]>;
  }
  let { code, of, onform, onentered, homework, instead }: Props = $props();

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

  const lockedWords = HAS_SIGN_IN ? m.class_locked_sign_in : m.class_is_locked;
  const UNKNOWN: ReadonlySet<string> = new Set(['unknown-room', 'unknown-class']);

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
  const backoff = new JoinBackoff();
  onDestroy(() => backoff.close());

  const card: ClassCard | null = $derived(looked?.ok === true && 'class' in looked ? looked.class : null);
  const needsSignIn = $derived(HAS_SIGN_IN && card?.locked === true);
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
    if (reply.ok && isPressed) void enter();
    isPressed = false;
  }

  async function enter(answer?: JoinAnswer): Promise<void> {
    if (backoff.busy || questions.isWaiting) return;
    if (name.trim() === '') error = m.join_name_missing;
    else {
      error = null;
      const reply = await backoff.ask(() => enterByName(of, code, questions.introduce(answer)));
      if (reply === null) return;
      if (reply.ok) return onentered();
      if (!questions.take(reply)) error = () => refusalWords(reply);
    }
    await tick();
    document.getElementById(questions.field)?.focus();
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

  // Somebody who was sent a replay's address wants the replay, and not a seat.
  onMount(() => void (openGameCopy() || look()));

  $effect(() => {
    if (looked?.ok === true) untrack(() => onform?.());
  });
</script>

{#snippet useCode(onskip: () => void)}{@render instead?.(name, m.door_yes_code(), onskip)}{/snippet}
{#snippet offer()}{#if card?.homework}{@render homework?.(card.homework, name)}{/if}{/snippet}

<Page title={words.title(shown)}>
  {#if card?.rehearsal === 'ended'}
    <RoomNote heading={m.rehearsal_ended()} words={m.refusal_rehearsal_ended()} />
  {:else if looked === null || looked.ok}
    <section class="page-body narrow stack-4">
      <!-- Read out letter by letter, not as a word. -->
      <h1 class="heading-6" aria-label={words.title({ code: [...code].join(' ') })}>{words.title(shown)}</h1>
      {#if looked === null}
        <p class="heading-4 muted" role="status" data-waiting>{words.looking(shown)}</p>
      {:else if 'room' in looked}
        <p class="heading-4">{roomWords(looked.room)}</p>
      {:else}
        {const { locked, rehearsal } = $derived(looked.class)}
        {#if looked.class.name}
          <p class="heading-4 breaks"><bdi>{looked.class.name}</bdi></p>
        {/if}
        {#if leadsWithHomework}{@render offer()}{/if}
        {#if rehearsal !== undefined}<p class="heading-4">{m.rehearsal_join()}</p>{/if}
        {#if locked || rehearsal === undefined}<p class="heading-4">{locked ? lockedWords() : m.class_open()}</p>{/if}
        {#if rehearsal === undefined}<SignInButton purpose={{ kind: 'study', code }} primary={locked} />{/if}
      {/if}
      <form class="slip stack-3 pad-4" novalidate aria-label={words.form()} onsubmit={submit}>
        <TextField
          id="name"
          data-early="name"
          kind="name"
          label={m.join_name()}
          bind:value={name}
          error={isQuestioned ? null : (error?.() ?? null)}
          note={isQuestioned ? 'way-back' : null}
        />
        {#if isQuestioned}
          <AdmissionRequest
            {of}
            {code}
            {questions}
            onanswer={(answer: JoinAnswer) => void enter(answer)}
            onback={onentered}
            instead={instead && useCode}
          />
        {/if}
        {#if backoff.again !== null}
          <JoinRetryNotice again={backoff.again} />
        {:else if !isQuestioned || questions.current?.code === 'which-student'}
          <!-- Any other question has its own buttons. -->
          <button
            class={['button main-button', { primary: !needsSignIn }]}
            data-early="join"
            data-other-label={m.join_joining()}
            aria-disabled={isJoining}
          >
            {isJoining ? m.join_joining() : words.button()}
          </button>
          {#if !needsSignIn}<p class="quiet small">{words.then()}</p>{/if}
        {/if}
      </form>
      {#each looked === null ? [] : earlier as credential (credential.token)}
        {#if credential.name !== null}
          <button class="button breaks" onclick={() => resume(credential)}>
            {m.door_continue({ name: credential.name })}
          </button>
        {/if}
      {/each}
      {#if looked !== null && card?.rehearsal === undefined && !isQuestioned}{@render instead?.(name)}{/if}
      {#if !leadsWithHomework}{@render offer()}{/if}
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
