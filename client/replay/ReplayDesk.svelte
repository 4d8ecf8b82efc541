<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import { innerHeight } from 'svelte/reactivity/window';
  import { EVERYTHING, numbersIn, type Filter } from '../../shared/diagram/filter.ts';
  import { sheetOf } from '../../shared/diagram/picture.ts';
  import { wholeOf, type Viewport } from '../../shared/diagram/viewport.ts';
  import { timeAfter } from '../../shared/diagram/time-scale.ts';
  import { countUpTo } from '../../shared/replay/value-timeline.ts';
  import Diagram from '../diagram/Diagram.svelte';
  import MomentDiagram from '../diagram/MomentDiagram.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { provideCast } from '../parts/cast.ts';
  import Later from '../parts/Later.svelte';
  import Soon from '../parts/Soon.svelte';
  import { castOf, pagePartOf } from '../protocols.ts';
  import { replayPerspective } from './perspective.ts';
  import { Drag } from './drag.svelte.ts';
  import Jumps from './Jumps.svelte';
  import { jumpsOf } from './jumps.ts';
  import { orderOf, type Order } from './keys.ts';
  import Pace from './Pace.svelte';
  import Perspectives from './Perspectives.svelte';
  import { Playhead } from './playhead.svelte.ts';
  import { scaleFor } from './scale.ts';
  import Scrubber from './Scrubber.svelte';
  import SeatTable from './SeatTable.svelte';
  import { seatsIn, settingOf, stampsOf, type Session } from './open-session.ts';
  import type { Viewpoint } from './track.ts';
  import { STAGE } from './show-event.ts';
  import Transport from './Transport.svelte';

  interface Props {
    session: Session;
    /** The name of an exported picture. */
    name?: string;
    /** The presenter's or follower's playhead. Without it, the desk uses its own. */
    head?: Playhead;
    /** From whose perspective it is shown. */
    as?: Viewpoint;
    /** Called when the viewer chooses another perspective. Without it, no choice is offered. */
    onas?: ((as: Viewpoint) => void) | undefined;
    /** For a viewer who can follow a presenter: the presenter's position, if it differs, and a handler to rejoin. */
    presenter?: { readonly seq: number | null; readonly hushed: boolean; readonly onrejoin: () => void };
    /** Beside the choice of perspective. */
    bar?: Snippet;
    /** Above the diagram: commentary on what it shows. */
    caption?: Snippet;
    /** Above the boards. */
    aside?: Snippet;
    /** The diagram starts zoomed out to the entire game. */
    entire?: boolean;
    /** At the bottom: the judge's verdict, and things to try. */
    below?: Snippet;
  }
  let {
    session,
    name = '',
    head: given,
    as = 'all',
    onas,
    presenter,
    bar,
    caption,
    aside,
    entire = false,
    below,
  }: Props = $props();

  provideCast(() => settingOf(session));

  const TEN = 10;
  /** The pixels that the bars above and below the diagram need, and the least that the diagram itself gets. */
  const [BARS, LOWEST] = [300, 380];

  // svelte-ignore state_referenced_locally (another session makes another component)
  const own = new Playhead(stampsOf(session));
  const head = $derived(given ?? own);
  const hand = new Drag();
  const perspectiveOf = $derived(replayPerspective(session));
  const seen = $derived(perspectiveOf(as));
  const track = $derived(seen.track);
  const part = $derived(pagePartOf(settingOf(session), 'replay'));
  const seats = $derived(seatsIn(session));
  const whole = $derived(session.kind === 'record' && seen.log === null ? session.index : null);

  /** A follower sees the same as the class: the events up to this moment, and no later ones. */
  const follows = $derived(presenter?.hushed === true);

  let width = $state(0);
  let reach = $state(0);
  let finely = $state(false);
  let listing = $state(false);
  let filter = $state.raw<Filter>(EVERYTHING);
  // svelte-ignore state_referenced_locally (from then on, the reader zooms)
  let stretch = $state.raw<Viewport | null>(entire ? { start: 0, length: Number.MAX_SAFE_INTEGER } : null);
  /** Mutes the live region, because the slider announces its own position. */
  let hushed = $state(false);

  /** Readers see an event's seq, as in the verdict. The track may skip seqs, so its positions are only for stepping. */
  const last = $derived(track.seqs.at(-1) ?? 0);
  const at = $derived(countUpTo(track.seqs, head.seq));
  /** The track's last event so far. A player does not know of later ones. */
  const seq = $derived(track.seqs[at - 1] ?? 0);
  const place = $derived(timeAfter(track.drawn, seq, whole === null ? 0 : head.moment));
  /** The length at which the diagram, scaled to the page's width, fits between the bars. */
  const least = $derived.by(() => {
    if (whole === null) return 0;
    const { height } = sheetOf(whole.drawing, { moment: head.ends, viewport: wholeOf(track.total), turned: false });
    return Math.ceil((width * height) / Math.max(LOWEST, (innerHeight.current ?? Infinity) - BARS));
  });
  const scale = $derived(scaleFor(width, track.total, whole !== null, least));
  const alone = $derived(scaleFor(reach, track.total, false));
  const numbers = $derived(whole === null ? [] : numbersIn(whole.drawing));
  const jumps = $derived(jumpsOf(track.marks, as));
  const marked = $derived(follows ? { ...track, marks: track.marks.filter((mark) => mark.seq <= head.seq) } : track);
  const stops = $derived([...new Set(track.marks.map((mark) => mark.seq))]);
  /** The position for texts. It changes less often while something is dragged. */
  const read = $derived(
    hand.glance(() => ({
      ...{ seq, head: head.seq, moment: head.moment },
      words: at === 0 ? m.replay_before() : track.words(seq),
    })),
  );

  onDestroy(() => {
    own.pause();
    hand.rest();
  });

  function go(to: number): void {
    head.pause();
    head.seek(to);
  }

  /** A dragged thumb may stop between two events, except in one player's perspective. */
  function drag(to: number, moment: number | null): void {
    head.pause();
    hand.moved();
    hushed = true;
    if (moment === null || whole === null) head.seek(to);
    else head.seekBetween(to, moment);
  }

  function carryOut(order: Order): void {
    hushed = false;
    const { acts, letters } = track.steps;
    switch (order.type) {
      case 'toggle':
        return head.toggle();
      case 'first':
        return go(0);
      case 'last':
        return go(head.last);
      case 'step':
        return head.step(finely ? letters : acts, order.by);
      case 'other-step':
        return head.step(finely ? acts : letters, order.by);
      case 'ten':
        return go(track.seqs[at - 1 + TEN * order.by] ?? (order.by < 0 ? 0 : head.last));
      case 'moment':
        return head.step(stops, order.by);
      case 'tenth':
        return go(track.seqs[Math.ceil((track.seqs.length * order.tenth) / 10) - 1] ?? 0);
      case 'speed':
        return head.hasten(order.by);
      case 'rejoin':
        return presenter?.onrejoin();
      case 'keys':
        listing = true;
    }
  }

  function press(event: KeyboardEvent): void {
    const order = orderOf(event);
    if (order === null) return;
    event.preventDefault();
    carryOut(order);
    hushed = event.target instanceof Element && event.target.getAttribute('role') === 'slider';
  }
</script>

<svelte:window onkeydown={press} />

<div class="desk stack-4">
  {#if (onas !== undefined && session.kind === 'record') || bar !== undefined}
    <div class="top screen-only line-0">
      {#if onas !== undefined && session.kind === 'record'}
        <Perspectives {seats} {as} onchoose={onas} />
      {/if}
      {@render bar?.()}
    </div>
  {/if}
  <div class="grid stack-4" class:one={whole === null}>
    <section class="card stage stack-2" id={STAGE} aria-label={m.replay_stage()}>
      {@render caption?.()}
      {#if whole !== null && follows}
        <div class="moment"><MomentDiagram index={whole} seq={head.seq} moment={head.moment} /></div>
      {:else if whole !== null}
        <Diagram
          setting={whole.header}
          session={whole.header.id}
          seen={whole.seen}
          now={head.ends}
          cursor={head.moment}
          seq={head.seq}
          hasty={hand.moving}
          {least}
          {filter}
          bind:stretch
          onpick={go}
        />
      {:else if seen.log !== null}
        <p class="quiet">{m.replay_only_own({ who: castOf(seen.log.header).label(seen.log.seat) })}</p>
      {/if}
      <div class="line" bind:clientWidth={width}>
        {#if whole !== null && part.Bars !== undefined && !follows}<Soon>
            <part.Bars index={whole} {track} {scale} {place} />
          </Soon>{/if}
      </div>
      <p class="event" aria-live={head.playing || hushed || follows ? 'off' : 'polite'}>{read.words}</p>
      <Pace {head} at={read.seq} moment={read.moment} of={last} bind:finely onorder={carryOut} />
      {#if !follows}<Soon><Jumps {jumps} decisionWords={part.decisionWords} seq={read.seq} onjump={go} /></Soon>{/if}
      {#if whole !== null && !follows}
        {@const { id } = whole.header}
        <Soon>
          <div class="tools screen-only wrap-2-4">
            <Later part={() => import('../diagram/DiagramFilter.svelte')}>
              {#snippet children(DiagramFilter)}
                <DiagramFilter {seats} {numbers} bind:filter />
              {/snippet}
            </Later>
            <Later part={() => import('../diagram/ExportMenu.svelte')}>
              {#snippet children(ExportMenu)}
                <ExportMenu
                  setting={whole.header}
                  session={id}
                  seen={whole.seen}
                  now={head.ends}
                  name={name === '' ? id : name}
                  {stretch}
                  {filter}
                />
              {/snippet}
            </Later>
          </div>
        </Soon>
      {/if}
    </section>
    {#if whole !== null}
      <div class="side stack-4">
        <part.Boards index={whole} seq={read.head} moment={read.moment} onseek={go} {aside} />
      </div>
    {:else if seen.log !== null}
      <div class="table">
        {#key seen.log}<SeatTable log={seen.log} seq={read.head} />{/key}
      </div>
    {/if}
    {#if below !== undefined}<div class="below stack-4"><Soon>{@render below()}</Soon></div>{/if}
  </div>
</div>
<!-- The controls stay in reach while the page is scrolled. -->
<Soon>
  <div class="helm screen-only">
    <Transport {head} at={seq} of={last} {finely} onorder={carryOut} />
    <div class="line" bind:clientWidth={reach}>
      <Scrubber
        {part}
        track={marked}
        at={seq}
        of={last}
        {place}
        scale={alone}
        words={m.replay_value({ at: seq, of: last, words: read.words })}
        presenterSeq={presenter?.seq ?? null}
        onseek={drag}
      />
    </div>
  </div>
  <Later part={() => import('./KeyList.svelte')}>
    {#snippet children(KeyList)}
      <KeyList bind:open={listing} hasPresenter={presenter !== undefined} />
    {/snippet}
  </Later>
</Soon>

<style>
  .desk,
  .grid,
  .side,
  .below {
    grid-template-columns: minmax(0, 1fr);
  }
  .desk {
    max-width: 110rem;
    margin: 0 auto;
    padding: var(--s-3) var(--s-5) var(--s-5);
  }
  .grid {
    align-items: start;
  }
  .table {
    min-width: 0;
  }
  .top {
    gap: var(--s-2) var(--s-4);
  }
  .stage {
    padding: var(--s-3) var(--s-4);
  }
  .line {
    min-width: 0;
  }
  .helm {
    position: sticky;
    bottom: var(--foot, 0px);
    z-index: 2;
    display: flex;
    align-items: center;
    gap: var(--s-3);
    padding: var(--s-1) var(--s-5);
    border-top: 1px solid var(--edge);
    background: var(--raised);
    box-shadow: var(--lift-1);
  }
  .moment {
    display: flex;
    height: min(26rem, 42vh);
  }
  .helm .line {
    flex: 1;
  }
  .tools {
    align-items: end;
    justify-content: space-between;
    padding-top: var(--s-2);
    border-top: 1px solid var(--edge);
  }
  .event {
    min-height: 1.5em;
    font-weight: 600;
  }
  @media (min-width: 1100px) {
    .grid:not(.one) {
      grid-template-rows: auto 1fr;
      grid-template-columns: minmax(0, 1fr) 22rem;
    }
    .grid:not(.one) .side {
      grid-row: 1 / span 2;
      grid-column: 2;
    }
  }
  @media (max-width: 1099px) {
    .side {
      grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr));
      align-items: start;
    }
  }
  @media (max-width: 760px) {
    .desk,
    .grid {
      gap: var(--s-3);
    }
    .desk {
      padding: var(--s-2) 0 var(--s-4);
    }
    .top {
      padding: 0 var(--s-3);
    }
    .side,
    .below {
      padding: 0 var(--s-3);
    }
    .stage {
      padding: var(--s-2) var(--s-3);
    }
    .helm {
      flex-wrap: nowrap;
      gap: var(--s-1);
      padding: 0 var(--s-2);
    }
  }
  /* On such a low screen, the controls would cover too much. */
  @media (max-height: 500px) {
    .helm {
      position: static;
    }
  }
  @media (min-height: 501px) {
    /* Keeps the controls from covering the focused element. */
    :global(:root:has(.helm)) {
      scroll-padding-bottom: 6rem;
    }
  }
  @media print {
    .grid,
    .desk {
      display: block;
      padding: 0;
    }
  }
</style>
