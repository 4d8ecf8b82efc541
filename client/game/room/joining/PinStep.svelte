<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { ClassCard } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { enterByName, type Introduction } from '#client/accounts/join-requests.ts';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { JoinBackoff } from '#client/platform/net/join-backoff.svelte.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import JoinRetryNotice from '#client/ui/parts/JoinRetryNotice.svelte';
  import PinForm from '#client/ui/parts/PinForm.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { pinQuestionIn, type PinQuestion } from './join-questions.svelte.ts';
  import WaysIn from './WaysIn.svelte';

  /** What follows the name in a class: choosing a PIN, entering it, or the ways in for somebody who has none. */
  interface Props {
    card: ClassCard;
    said: Introduction;
    asked: PinQuestion;
    onentered: () => void;
    onrename: () => void;
  }
  let { card, said, asked, onentered, onrename }: Props = $props();

  let step = $state<PinQuestion | 'forgot'>(untrack(() => asked));
  let isNamesake = $state(false);
  let refusal = $state.raw<Failure | null>(null);
  const backoff = new JoinBackoff();
  onDestroy(() => backoff.close());

  const name = $derived(said.name.trim());
  const takesNames = $derived(card.joining !== 'nobody');

  /** Resolves to null once the student is in, or the server has asked for another step. */
  async function send(more: Omit<Introduction, 'name'>): Promise<Failure | null> {
    const introduction = { ...said, ...(isNamesake && { namesake: true }), ...more };
    const reply = await backoff.ask(() => enterByName('class', card.code, introduction));
    if (reply === null) return null;
    const next = reply.ok ? null : pinQuestionIn(reply);
    if (reply.ok) onentered();
    else if (next === null) return reply;
    else {
      step = next;
      isNamesake = introduction.namesake === true;
    }
    return null;
  }

  async function goOnSeparately(): Promise<void> {
    if (!backoff.busy) refusal = await send({ namesake: true });
  }

  function show(next: typeof step): void {
    if (backoff.busy) return;
    step = next;
    refusal = null;
  }
</script>

<section class="page-body narrow stack-4 one-column">
  <p class="eyebrow breaks"><bdi>{card.name ?? m.class_title({ code: formatCode(card.code) })}</bdi></p>
  {#key step}
    {#if step === 'choose-pin'}
      <div class="stack-1">
        <h1 class="heading-6">{m.pin_choose()}</h1>
        <p class="muted">{isNamesake ? m.pin_separate_words() : m.pin_choose_words()}</p>
      </div>
      <div class="slip pad-4">
        <PinForm {name} isNew action={m.class_attend()} send={(newPin) => send({ newPin })} {onrename} />
      </div>
      {#if !isNamesake}<p class="small muted">{m.pin_joined_before()}</p>{/if}
    {:else if step === 'enter-pin'}
      <h1 class="heading-6">{m.pin_enter()}</h1>
      <div class="slip pad-4">
        <PinForm {name} isNew={false} action={m.pin_sign_in()} send={(pin) => send({ pin })} {onrename} />
      </div>
      <p class="wrap-2">
        <button class="button plain" onclick={() => show('forgot')}>{m.pin_forgot()}</button>
        {#if takesNames}
          <button class="button plain" onclick={() => void goOnSeparately()}>{m.pin_namesake()}</button>
        {/if}
      </p>
    {:else}
      <h1 class="heading-6 breaks no-outline" tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>
        {step === 'forgot' ? m.pin_forgot() : m.pin_none({ name })}
      </h1>
      <WaysIn {card} primary />
      <ul class="stack-2">
        <li class="item-line"><Icon name="person" />{m.pin_way_device({ menu: m.class_menu() })}</li>
        <li class="item-line"><Icon name="cap" />{m.pin_way_link()}</li>
      </ul>
      {#if takesNames}
        <div class="stack-2 ruled">
          <p class="muted">{m.pin_meanwhile()}</p>
          <button class="button" onclick={() => void goOnSeparately()}>{m.pin_separate()}</button>
        </div>
      {/if}
      <p>
        <button class="button" onclick={() => (step === 'forgot' ? show('enter-pin') : onrename())}>
          {m.pin_back()}
        </button>
      </p>
    {/if}
  {/key}
  <!-- Fault is in the class's bundle, which this step must not wait for. -->
  {#if refusal !== null}<p class="fault-text" role="alert">{refusalWords(refusal)}</p>{/if}
  {#if backoff.again !== null}<JoinRetryNotice again={backoff.again} />{/if}
</section>
