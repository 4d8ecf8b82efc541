<script lang="ts" generics="View extends PlayerView, Command extends Move">
  import { tick, untrack, type ComponentProps, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { Move } from '#shared/engine/game/commands.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { PlayerView } from '#shared/engine/game/view.ts';
  import type { ScreenReport } from '#shared/wire/class-view.ts';
  import FogBoard from '../../ui/board/FogBoard.svelte';
  import type { PinnedCard } from '../../ui/board/pieces.ts';
  import Weather from '../../ui/board/Weather.svelte';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { attachNoticeSlot } from '../../platform/browser/notice-place.svelte.ts';
  import { shortcuts } from '../../platform/browser/shortcuts.ts';
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { provideViewer } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import Absences from './Absences.svelte';
  import type { DeskProps } from './desk-props.ts';
  import Drawers, { type Drawer } from './Drawers.svelte';
  import Gate from './Gate.svelte';
  import NoticeSlot from './NoticeSlot.svelte';
  import Obstacle from './Obstacle.svelte';
  import Reconsider from './Reconsider.svelte';
  import { soundSettingIn } from './sound.svelte.ts';
  import type { MoveSubmitter } from './submission.svelte.ts';
  import { guardTaps } from './tap-guard.ts';

  /**
   * The screen of every seat: the board in the fog, the desk on its near edge, and the drawers. Controls are fixed to the
   * top or the bottom, so that only the valley shrinks when something arrives.
   */
  interface Props extends Pick<ComponentProps<typeof FogBoard>, 'far' | 'pins' | 'table' | 'walkers' | 'partial'> {
    desk: DeskProps<View, Command>;
    submission: MoveSubmitter<View, Command>;
    /** The letters from a seat that wait at this player's gate. */
    waiting?: ((from: Seat) => readonly PinnedCard[]) | undefined;
    /** The screen's single line of text, such as a prompt or a hint. A warning replaces it. */
    line: Snippet;
    hint?: ScreenReport['hint'];
    /** A key that changes whenever the meaning of the controls does. */
    situation: string;
    isClosed: boolean;
    /** Set if a phone has little room for the line, which is then smaller there. */
    isTight?: boolean;
    drawers: readonly Drawer[];
    /** In order, these go above the board, in the valley, above the line, beside it, and beside a laptop's board. */
    top: Snippet;
    scenery?: Snippet | undefined;
    question?: Snippet | undefined;
    beside?: Snippet;
    letters: Snippet;
    children: Snippet;
  }
  let {
    desk,
    submission,
    waiting,
    line,
    hint,
    situation,
    isClosed,
    isTight = false,
    drawers,
    top,
    scenery,
    question,
    beside,
    letters,
    children,
    ...board
  }: Props = $props();

  const uid = $props.id();
  const laptop = new MediaQuery('(min-width: 62rem)');
  provideViewer(() => desk.play.seat);

  const { play, past = null, room = null, isMirror = false } = $derived(desk);
  /** True if the seat is embedded in another page, as in a replay or the instructor's mirror. */
  const isInset = $derived(past !== null || isMirror);
  const grand = $derived(!isInset && laptop.current);
  const cunning = $derived('cunning' in play.header);
  const meaning = $derived(situation);

  let root = $state<HTMLElement>();
  let heading = $state<HTMLElement>();
  let open = $state<string | null>(null);
  let wasTouched = false;

  /** An open drawer shows the obstacle itself. */
  const isStopped = $derived((submission.obstacle ?? submission.warning) !== undefined && open === null);
  const isWarning = $derived(isStopped && submission.isWarning);

  $effect.pre(() => {
    void meaning;
    untrack(() => submission.dismiss());
  });

  $effect(() => {
    const { shows } = play;
    const { warning } = submission;
    const overlay = { ...(warning && { warning }), ...(hint && { hint }) };
    untrack(() => shows?.(overlay));
  });

  $effect(() => (isInset ? undefined : guardTaps(() => submission.pending)));

  // A pause may bring a question, and an open drawer would cover it.
  $effect(() => {
    if (desk.paused) open = null;
  });

  $effect(() => {
    if (submission.stamped > 0) untrack(() => soundSettingIn(room?.view)?.ring('stamp'));
  });

  // After a move, the keyboard focus returns to the prompt. It also does if the focused control has left the screen.
  $effect(() => {
    if (submission.made > 0) void backToDesk();
  });
  $effect(() => {
    if (isWarning && !isMirror) void backToDesk();
  });
  $effect(() => {
    void [meaning, play.view.count, isWarning];
    void tick().then(() => {
      if (wasTouched && document.activeElement === document.body) heading?.focus({ preventScroll: true });
    });
  });

  export async function backToDesk(): Promise<void> {
    open = null;
    await tick();
    // Calling `focus` forces a layout, even if the element already has the focus.
    if (document.activeElement !== heading) heading?.focus({ preventScroll: true });
  }

  /** A touch leaves the focus on the prompt, because changing or removing a focused button forces a layout. */
  function touch(event: PointerEvent): void {
    if (event.pointerType !== 'touch' || !(event.target as Element).closest('button:not(dialog *)')) return;
    // A field must lose the focus, or the phone's keyboard would stay open.
    if (document.activeElement?.matches('input, textarea')) return;
    event.preventDefault();
    if (!root?.contains(document.activeElement)) heading?.focus({ preventScroll: true });
  }

  /** Presses the control that shows this key, unless the focus is in a field or a dialog. */
  function press(event: KeyboardEvent): void {
    const key = pressedKey(event).toUpperCase();
    const isElsewhere = document.activeElement?.closest('input, textarea, select, dialog');
    if (isElsewhere || !/^\w$/.test(key)) return;
    if (event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
    const control = root?.querySelector<HTMLElement>(`[aria-keyshortcuts="${key}"]`);
    if (!control) return;
    event.preventDefault();
    // Like taps, key presses are ignored while a control is hidden or has only just changed.
    if (getComputedStyle(control).pointerEvents !== 'none') control.click();
  }
</script>

{#snippet queue(from: Seat)}<Gate letters={waiting?.(from) ?? []} />{/snippet}

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (it only watches its controls' clicks) -->
<div
  class={['seat no-outline', { inset: isInset, past: past !== null, laptop: grand }]}
  onpointerdowncapture={touch}
  onclickcapture={() => (wasTouched = true)}
  onfocus={() => heading?.focus({ preventScroll: true })}
  bind:this={root}
  {@attach !isInset && shortcuts(press)}
>
  <div class="top">{@render top()}</div>
  <div class="field">
    <FogBoard seat={play.seat} {...board} {grand} {cunning} queue={waiting && queue}>
      {@render scenery?.()}
      {#if play.view.down}<Weather kind="fire" />{/if}
      {#if !isInset && !grand}
        <NoticeSlot><Absences {desk} /></NoticeSlot>
      {/if}
      <div class="clearing"></div>
    </FogBoard>
  </div>
  <section class="desk" aria-labelledby="{uid}-prompt">
    {#if !isClosed && !isInset}<div inert={desk.paused}>{@render question?.()}</div>{/if}
    <div class={['prompt row-2', { tight: isTight, hidden: past !== null && !isStopped }]}>
      <h2
        class={['no-outline capital', { hidden: isStopped }]}
        id="{uid}-prompt"
        tabindex="-1"
        aria-live="polite"
        bind:this={heading}
      >
        {#if past !== null}
          {m.board_desk()}
        {:else if play.view.ended}
          {m.general_over()}
        {:else if submission.pending && !desk.connected}
          {m.letter_kept()}
        {:else}
          {@render line()}
        {/if}
      </h2>
      {#if isStopped}<Obstacle {submission} />{/if}
      {#if !isWarning && !isMirror}{@render beside?.()}{/if}
      {#key submission.stamped}
        {#if submission.stamped > 0}
          <div class="seal" aria-hidden="true"><Badge seat={play.seat} /></div>
        {/if}
      {/key}
    </div>
    <fieldset
      class={['controls', { isWarning }]}
      disabled={isClosed || desk.paused || isMirror}
      aria-busy={submission.pending}
    >
      <!-- Chromium lays out a whole fieldset anew whenever one of its own children comes or goes. -->
      <div>{@render children()}</div>
    </fieldset>
    {#if isWarning}
      <div class="choice" inert={isMirror}><Reconsider {submission} /></div>
    {/if}
    {#if !isInset && room?.view?.phase === 'playing' && room.view.game?.running === false}
      <p class="paused on-valley heading-6" role="status"><Icon name="pause" />{m.room_paused()}</p>
    {/if}
    {#key `${meaning} ${isWarning}`}<div class="settling"></div>{/key}
  </section>
  {#if !isInset && !play.view.ended}
    <div class="bar">
      <Drawers {drawers} bind:open>
        <Obstacle {submission} />
        {#if submission.isWarning}<Reconsider {submission} />{/if}
      </Drawers>
    </div>
  {/if}
  {#if grand}
    <div class="side">
      <aside>{@render letters()}</aside>
      <div class="notices" {@attach attachNoticeSlot}><Absences {desk} /></div>
    </div>
  {/if}
</div>

<style>
  .seat {
    position: relative;
    display: grid;
    grid-template: 'top' auto 'field' 1fr 'desk' auto 'bar' auto / minmax(0, 1fr);
    min-height: calc(100dvh - var(--above-seat, 3.25rem));
    touch-action: manipulation;
    -webkit-tap-highlight-color: transparent;
  }
  .inset {
    height: 100%;
    min-height: 0;
  }
  .top {
    grid-area: top;
  }
  .field {
    --camp-width: 2rem;
    position: relative;
    grid-area: field;
    min-height: 9rem;
    contain: size;
  }
  /* Notices leave the player's camp in view, if there is room. */
  .clearing {
    flex: 0 1000 calc(1.3 * var(--ridge));
  }
  .desk {
    position: relative;
    display: grid;
    grid-area: desk;
    align-content: end;
    width: 100%;
    max-width: 38rem;
    margin: 0 auto;
    padding: 0 var(--s-2) var(--s-2);
  }
  /* A long line grows upwards into the valley, and moves no control. */
  .prompt {
    min-height: 3.25rem;
    padding-block: var(--s-1);
  }
  .prompt:not(.hidden) {
    position: relative;
  }
  h2:not(.hidden) {
    flex: 1;
    padding-left: var(--s-1);
    font: 600 var(--text-3) / 1.25 var(--font-display);
    overflow-wrap: anywhere;
  }
  /* The two answers to a warning lie where the stamps were. */
  .isWarning :global(:is(.stamp, .row-label, ol)) {
    visibility: hidden;
    pointer-events: none;
  }
  .choice {
    position: absolute;
    z-index: 2;
    inset: auto var(--s-2) var(--s-2);
  }
  /* The pause notice covers the controls, but leaves the table visible for the instructor to talk about. */
  .paused {
    position: absolute;
    inset: 0 0 var(--s-1);
    z-index: 3;
    display: grid;
    place-content: center;
    place-items: center;
    min-height: 3rem;
    border: 3px solid var(--lantern);
    text-align: center;
  }
  .controls > div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: calc(0.375rem + 0.375 * var(--grow));
  }
  .controls[aria-busy='true'] :global(.stamp) {
    border-color: var(--line);
    background: var(--sunk);
    color: var(--ink);
  }
  /* The seal lands on the player's camp, and stays clear of the line even at its largest. */
  .seal {
    position: absolute;
    z-index: 1;
    bottom: 100%;
    left: calc(50% - 1.5rem);
    display: grid;
    padding: 0.375rem;
    border: 2px solid var(--ink);
    border-radius: 50%;
    background: var(--raised);
    opacity: 0;
    pointer-events: none;
    animation: land var(--t-seal) var(--ease);
  }
  @keyframes land {
    from {
      opacity: 0.4;
      transform: translateY(-70%) scale(2.4) rotate(-25deg);
    }
    20%,
    60% {
      opacity: 1;
      transform: rotate(-8deg);
    }
    to {
      transform: translateY(-2.5rem) scale(0.6);
    }
  }
  .bar {
    grid-area: bar;
  }
  .side {
    display: flex;
    flex-direction: column;
    grid-area: side;
    background: var(--sunk);
    contain: size;
  }
  aside {
    flex: 1 1 0;
    min-height: 0;
  }
  .notices {
    --notice-inset: var(--s-3);
    max-height: 50%;
    border-left: 4px solid var(--away);
    overflow-y: auto;
  }
  .laptop {
    grid-template: 'top top' auto 'field side' 1fr 'desk side' auto / minmax(0, 1fr) 20rem;
  }
  .laptop .side {
    padding-bottom: calc(var(--touch) + 1px);
  }
  .laptop .bar {
    grid-area: side;
    align-self: end;
    order: 1;
  }
  /* The pieces grow with the window's size: not at all in the shortest window, and by a full step at 1280 × 800. */
  .laptop :is(.field, .desk) {
    --grow: clamp(0px, min((100vh - 34rem) / 16, (100vw - 52rem) / 28), 1.375rem);
    font-size: var(--text-3);
  }
  /* In a replay nothing can be pressed, and a phone needs the room for the table. */
  @media (max-width: 36rem), (max-height: 500px) {
    .past .controls :global([role='group']:is(:has(> .stamp), :not(:has(*)))) {
      display: none;
    }
  }
  @media (max-width: 36rem) {
    .tight > h2,
    .tight > :global(p[role='alert']) {
      font-size: var(--text-2);
    }
    .tight > :global(p[role='alert']) {
      padding: var(--s-1) var(--s-2);
    }
  }
  @media (min-width: 62rem) {
    .desk {
      max-width: calc(44rem + 13 * var(--grow));
    }
    .prompt {
      min-height: 4.25rem;
    }
    h2:not(.hidden) {
      font-size: var(--text-4);
    }
    .laptop :global([aria-keyshortcuts]) {
      position: relative;
    }
    .laptop:focus-within :global([aria-keyshortcuts]::after) {
      position: absolute;
      top: 3px;
      right: 3px;
      min-width: 1rem;
      border: 1px solid;
      border-radius: 3px;
      font: 400 var(--text-1) / 1.1 var(--font-body);
      text-align: center;
      opacity: 0.6;
      content: attr(aria-keyshortcuts) / '';
    }
  }
  @media (max-height: 500px) {
    @media not all and (max-width: 36rem) {
      .seat:not(.laptop) {
        grid-template: 'top desk' auto 'field desk' 1fr 'bar desk' auto / minmax(0, 1fr) minmax(20.375rem, 44%);
      }
      .desk {
        padding: 0 var(--s-1) var(--s-1);
      }
      h2:not(.hidden) {
        font-size: var(--text-2);
      }
    }
  }
</style>
