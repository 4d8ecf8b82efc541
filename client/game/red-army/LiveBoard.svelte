<script lang="ts">
  import { flushSync, tick, type Snippet } from 'svelte';
  import { RAID_MS, RED_MOVE_MS, RED_MOVES } from '#shared/engine/game/commands.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import Board from '../../ui/board/Board.svelte';
  import { sidesOf } from '../../ui/board/layout.ts';
  import Stamp from '../../ui/board/Stamp.svelte';
  import { measureTop } from '../../platform/browser/page-top.ts';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { fromToWords } from '../../ui/words/named-cast.ts';
  import Messengers, { type MessengerInFlight } from './Messengers.svelte';

  /** The board of a running game, for whoever controls its valley: tap a messenger and then a stamp, or tap a camp to raid it. */
  interface Props {
    model: Pick<RoomModel, 'rule'>;
    view: RoomView;
    messengers: readonly MessengerInFlight[];
    /** The seats that are down, each with the game time of its raid. */
    raided: ReadonlyMap<Seat, number>;
    now: number;
    empty: Snippet;
    pinned?: Snippet<[Seat]> | undefined;
    /** The red army's goal and clock. If set, the board fills the screen. */
    goal?: Snippet | undefined;
    /** If set, one tap on a messenger is a move, and there are no stamps. */
    oncatch?: ((messenger: MessengerInFlight) => void) | undefined;
    /** With `oncatch`, camps can be raided only through this. */
    onraid?: ((seat: Seat) => void) | undefined;
    /** The stamps and the raids start folded away, for an instructor who has only come to look. */
    folds?: boolean;
  }
  let { model, view, messengers, raided, now, empty, pinned, goal, oncatch, onraid, folds = false }: Props = $props();

  const DELAY_MS = 10_000;

  const cast = useCast();

  let key = $state<string>();
  let isUnfolded = $state(false);
  let section = $state<HTMLElement>();

  const sides = $derived(sidesOf(cast.outline, (view.game?.header ?? view).armies));
  const playing = $derived(view.phase === 'playing');
  const commands = $derived(playing && oncatch === undefined && (isUnfolded || !folds));
  const picked = $derived(messengers.find((one) => one.key === key));

  function label({ face, copy, ...way }: MessengerInFlight): string {
    const parts = [
      face && `${face.title} ${face.detail ?? ''}`,
      fromToWords(way, cast),
      copy > 1 && m.watch_copy({ copy }),
    ];
    return parts.filter(Boolean).join(m.list_comma());
  }

  function pick(one: MessengerInFlight, { detail }: MouseEvent): void {
    if (oncatch !== undefined) return oncatch(one);
    key = one.key;
    isUnfolded = true;
    // For keyboard users, focus the stamps directly. Tabbing past the other messengers would take until this one had arrived.
    if (detail !== 0) return;
    flushSync();
    section?.querySelector<HTMLElement>('.stamp')?.focus();
  }

  function unfold(): void {
    isUnfolded = true;
    section?.focus({ preventScroll: true });
  }

  function order(what: { type: 'capture' | 'hold' | 'release' | 'copy' } | { type: 'delay'; by: number }): void {
    if (picked !== undefined) void model.rule({ ...what, letter: picked.letter, copy: picked.copy });
  }

  // When the messenger that the keyboard is at has gone, the focus moves to the first one that is left.
  $effect.pre(() => {
    void messengers;
    const root = section;
    const focused = document.activeElement;
    if (focused === null || !root?.contains(focused)) return;
    const wasPicked = key !== undefined && picked === undefined;
    void tick().then(() => {
      if (wasPicked) key = undefined;
      if (focused.isConnected && !(wasPicked && focused.matches('.stamp'))) return;
      (root.querySelector<HTMLElement>('.messenger') ?? root).focus({ preventScroll: true });
    });
  });
</script>

{#snippet stamp(title: string, onpress: () => void, detail = '')}
  <Stamp {title} {detail} {onpress} aria-disabled={picked === undefined} aria-describedby="picked-messenger" />
{/snippet}

<section
  class={['no-outline', { screen: goal !== undefined, crowded: sides.far.length > 4 }]}
  aria-label={m.watch_valley()}
  tabindex="-1"
  bind:this={section}
  {@attach measureTop}
>
  <Board {...sides} down={[...raided.keys()]}>
    {#snippet camp(seat)}
      {@render pinned?.(seat)}
      {const since = $derived(raided.get(seat))}
      {const who = $derived(cast.label(seat))}
      {const length = $derived(onraid ? RED_MOVE_MS.raid : RAID_MS)}
      {const seconds = $derived(Math.max(0, Math.ceil((length - Math.max(0, now - (since ?? now))) / 1000)))}
      {#if onraid}
        <button
          class={['raid bare-button small', { raging: since !== undefined }]}
          title={m.raid_words({ seconds: length / 1000 })}
          aria-label={m.raid_start_on({ who })}
          aria-disabled={since !== undefined}
          onclick={() => since === undefined && onraid(seat)}
        >
          {since === undefined ? m.raid_cost({ count: RED_MOVES.raid }) : m.room_seconds({ seconds })}
        </button>
        <!-- In a lesson, raids come only from its script, so there is no button. -->
      {:else if commands && view.lesson === null}
        <button
          class={['raid bare-button small', { raging: since !== undefined }]}
          title={m.raid_words({ seconds: length / 1000 })}
          aria-label={since === undefined ? m.raid_start_on({ who }) : m.raid_end_on({ who })}
          onclick={() => void model.rule({ type: since === undefined ? 'raid' : 'recover', seat })}
        >
          {since === undefined ? m.raid_start() : m.raid_end({ seconds })}
        </button>
      {/if}
    {/snippet}
    {#if messengers.length === 0}{@render empty()}{/if}
    <Messengers
      {...sides}
      {messengers}
      picked={oncatch === undefined ? key : null}
      announced={goal !== undefined}
      {label}
      onpick={pick}
    />
  </Board>
  <div class="near stack-2">
    {@render goal?.()}
    {#if oncatch === undefined}
      <p class="picked small" id="picked-messenger">
        {#if picked !== undefined}<b>{label(picked)}</b> · {picked.state}{:else if commands}{m.red_tap()}{/if}
      </p>
    {/if}
    {#if folds && playing && !isUnfolded}
      <button class="button" aria-expanded="false" onclick={unfold}>{m.red_powers()}</button>
    {:else if commands}
      <div class="line-1">
        {@render stamp(m.watch_capture(), () => order({ type: 'capture' }))}
        {@render stamp(picked?.held ? m.watch_release() : m.watch_hold(), () =>
          order({ type: picked?.held ? 'release' : 'hold' }),
        )}
        {@render stamp(
          m.watch_delay(),
          () => order({ type: 'delay', by: DELAY_MS }),
          m.room_seconds({ seconds: DELAY_MS / 1000 }),
        )}
        {@render stamp(m.watch_copy_it(), () => order({ type: 'copy' }))}
      </div>
    {/if}
  </div>
</section>

<style>
  /* It fills the rest of the screen, which begins at `--origin` on a page that has scrolled to it. */
  section {
    --valley-height: 12rem;
    min-height: min(48rem, 100svh - var(--top, 0px) + var(--origin, 0px) - var(--foot, 0px));
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  .screen {
    --camp-width: 2rem;
    --valley-height: 6rem;
    max-width: 84rem;
    /* The board gives up height to whatever is above it, so that the page never scrolls. */
    height: calc(100dvh - var(--top, 0px));
    min-height: 14rem;
    margin-inline: auto;
  }
  .near {
    align-content: end;
    padding: var(--s-2);
    border-top: 1px solid var(--edge);
  }
  /* Two lines are kept free, so that the valley doesn't move when a messenger is picked. */
  .picked {
    display: block;
    height: 2.5em;
    overflow-y: auto;
    line-height: 1.25;
  }
  .raid {
    min-height: 1.5rem;
    padding: 0;
    border: 1px dashed;
    border-radius: var(--r-control);
    color: var(--captured);
    line-height: 1.1;
  }
  /* With more camps, the valley needs that height for its messengers. */
  @media not all and (max-height: 500px) {
    .screen:not(.crowded) .raid {
      min-height: var(--touch);
    }
  }
  .raging {
    border-color: var(--captured);
    background: var(--captured);
    color: var(--on-army);
  }
  /* The whole camp is the target. */
  .raid::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  @media (max-height: 500px) and (orientation: landscape) {
    .screen {
      grid-template: minmax(0, 1fr) / minmax(0, 1fr) min(23rem, 50%);
    }
    .screen .near {
      border-top: 0;
    }
  }
</style>
