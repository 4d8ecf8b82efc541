<script lang="ts" module>
  import type { RoomModel } from '../model/room-model.svelte.ts';

  export type CommandedRoom = Pick<RoomModel, 'act' | 'arrange' | 'rule' | 'ends' | 'lesson'>;
</script>

<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { RED_MOVES, type RaidCommand, type RedCommand } from '#shared/engine/game/commands.ts';
  import { isProposer } from '#shared/engine/game/seats.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { measureTop } from '../../platform/browser/page-top.ts';
  import Note from '../../ui/board/Note.svelte';
  import Stamp from '../../ui/board/Stamp.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { fromToWords } from '../../ui/words/named-cast.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { sentences } from '../../ui/words/text.ts';
  import Allowance from './Allowance.svelte';
  import LiveBoard from './LiveBoard.svelte';
  import type { MessengerInFlight, Traffic } from './messenger.ts';
  import { commandFor, ORDERS, resultWords, stampOf, type Limit, type Order } from './orders.ts';
  import { redGoalOf } from './red-goal.ts';
  import RedBar from './RedBar.svelte';

  /** The screen of whoever commands the red army. One tap on a letter carries out the chosen order, and one on a camp raids it. */
  interface Props {
    model: CommandedRoom;
    view: RoomView;
    traffic: Traffic;
    /** The moves or captures that have been used, in a game that limits them. */
    spent?: number;
    /** Counts the messengers that were stopped before a game time, for a lesson's budget. */
    stopped: (before: number) => number;
    /** It is shown if nothing is limited. */
    tally?: { readonly captured: number; readonly arrived: number };
    /** A note that is shown until the first letter leaves. */
    opening?: Snippet;
    /** Further buttons beside the clock. */
    children?: Snippet;
  }
  let { model, view, traffic, spent = 0, stopped, tally, opening, children }: Props = $props();

  /** For how long the result of a tap replaces the tip, in milliseconds of game time. */
  const RESULT_MS = 3000;

  const cast = useCast();

  let order = $state<Order>('capture');
  let result = $state.raw<{ readonly words: () => string; readonly at: number; readonly isNews: boolean } | null>(null);
  let section = $state<HTMLElement>();

  const header = $derived(view.game?.header);
  const goal = $derived(redGoalOf(model.lesson, view));
  const budget = $derived(header?.campaign?.catches ?? header?.redLimits?.moves);
  const limit = $derived<Limit>(budget === undefined ? 'none' : header?.redLimits ? 'moves' : 'captures');
  const left = $derived((budget ?? Infinity) - spent);
  /** In a lesson, raids come only from its script. */
  const canRaid = $derived(limit === 'moves' ? left >= RED_MOVES.raid : limit === 'none' && view.lesson === null);
  const hasBegun = $derived(tally === undefined || tally.captured + tally.arrived > 0);

  /** The targets of the commands that await an answer, and that of the latest. A double tap must not spend two moves. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- Nothing is drawn from it.
  const aimedAt = new Set<string>();
  let lastTarget = '';

  async function strike(command: RedCommand | RaidCommand, { detail }: MouseEvent, done: () => string): Promise<void> {
    const target = 'seat' in command ? command.seat : `${command.letter} ${command.copy}`;
    if (left <= 0 || aimedAt.has(target) || (detail > 1 && target === lastTarget)) return;
    lastTarget = target;
    aimedAt.add(target);
    const refused = await model.act(command);
    aimedAt.delete(target);
    // Screen readers are told of the others with the rest of the valley's news.
    const isNews = refused !== null || 'seat' in command || command.type === 'copy' || tally === undefined;
    result = { words: refused ? () => refusalWords(refused) : done, at: traffic.now, isNews };
  }

  function carryOut(messenger: MessengerInFlight, event: MouseEvent): void {
    const command = commandFor(order, messenger, limit);
    void strike(command, event, () => resultWords(command, fromToWords(messenger, cast)));
  }

  function raid(command: RaidCommand, event: MouseEvent): void {
    const say = command.type === 'raid' ? m.red_says_raided : m.watch_recovered;
    if (canRaid) void strike(command, event, () => cast.sentence(say({ who: cast.label(command.seat) })));
    else if (left > 0) result = { words: m.red_too_dear, at: traffic.now, isNews: true };
  }

  /** A lesson's budget may be overspent. */
  function lessonAllowance(most: number, used: number): ComponentProps<typeof Allowance> {
    const counts = { left: most - used, budget: most };
    return { ...counts, words: used > most ? m.red_budget_over({ spent: used, budget: most }) : m.red_budget(counts) };
  }

  function choose(next: Order): void {
    order = next;
    result = null;
  }

  const said = $derived(result !== null && traffic.now - result.at < RESULT_MS ? result : null);
  const tip = $derived.by(() => {
    if (limit === 'captures') return left > 0 ? cast.redTip(view.armies) : m.red_night_spent();
    if (left <= 0) return m.red_versus_spent();
    if (order === 'copy') return [...cast.names.keys()].some(isProposer) ? m.red_copy_fools() : m.red_copy_in_vain();
    const tap = order === 'hold' && limit === 'none' ? m.red_tap_to_release() : m.red_tap_to({ order });
    if (!canRaid) return tap;
    return sentences([tap, limit === 'moves' ? m.red_tap_camp_for({ count: RED_MOVES.raid }) : m.red_tap_camp()]);
  });

  /** The left and right arrows go from letter to letter, since a letter would arrive before Tab had passed the camps. */
  function onkeydown(event: KeyboardEvent): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[pressedKey(event)];
    const letters = [...(section?.querySelectorAll<HTMLElement>('.messenger') ?? [])];
    if (step === undefined || letters.length === 0 || event.altKey || event.metaKey) return;
    if (document.activeElement?.closest('dialog, input, select, textarea')) return;
    event.preventDefault();
    letters.sort((a, b) => a.offsetLeft - b.offsetLeft);
    const at = letters.findIndex((letter) => letter === document.activeElement);
    letters.at(at < 0 ? Math.min(0, step) : (at + step) % letters.length)?.focus();
  }
</script>

<svelte:window {onkeydown} />

<section aria-label={m.watch_valley()} bind:this={section} {@attach measureTop}>
  <div class="top">
    {#if limit === 'captures'}
      <p class="bold">{cast.redGoal()}</p>
    {:else}
      <RedBar {model} {view} {goal} now={traffic.now} {children} />
    {/if}
  </div>
  <LiveBoard {view} {traffic} picked={null} onpick={carryOut} onraid={limit === 'moves' || canRaid ? raid : undefined}>
    {#snippet empty()}
      {#if !hasBegun}
        {@render opening?.()}
      {:else if limit === 'none'}
        <div class="lull"><Note>{m.red_waiting()}</Note></div>
      {/if}
    {/snippet}
  </LiveBoard>
  <div class="desk">
    {#if budget !== undefined}
      <Allowance {left} {budget} words={(limit === 'moves' ? m.red_moves : m.red_budget)({ left, budget })} />
    {:else if goal?.kind === 'delay' && goal.budget !== undefined}
      <Allowance {...lessonAllowance(goal.budget, stopped(goal.for))} />
    {:else if tally !== undefined}
      <p class="tally bold small">{m.red_count(tally)}</p>
    {/if}
    <p class={['line small muted', limit]}>
      <span aria-live="polite">{said?.isNews ? said.words() : ''}</span>{said?.isNews ? '' : (said?.words() ?? tip)}
    </p>
    {#if ORDERS[limit].length > 1}
      <div class="orders line-1" role="group" aria-label={m.red_weapon()}>
        {#each ORDERS[limit] as one (one)}
          <Stamp
            {...stampOf(one, limit)}
            pressed={order === one && left > 0}
            disabled={left <= 0}
            onpress={() => choose(one)}
          />
        {/each}
      </div>
    {/if}
  </div>
</section>

<style>
  /* The board takes what is left of the screen, so that the page never scrolls. */
  section {
    --camp-width: 2rem;
    --valley-height: 6rem;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    max-width: 96rem;
    height: calc(100dvh - var(--top, 0px));
    min-height: 14rem;
    margin-inline: auto;
  }
  .top {
    padding: 2px var(--s-2);
    border-bottom: 1px solid var(--edge);
  }
  .desk {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-1) var(--s-3);
    padding: var(--s-1) var(--s-2) var(--s-2);
    border-top: 1px solid var(--edge);
  }
  .tally {
    width: 6rem;
    text-wrap: balance;
    line-height: 1.25;
  }
  /* Its height is fixed, so that the valley never moves. */
  .line {
    flex: 1 1 0;
    align-content: center;
    height: 2.75em;
    overflow-y: auto;
  }
  .line,
  .line span {
    line-height: 1.25;
  }
  /* These tips are longer, so they take a row of their own where two lines beside the counters would be too few. */
  .moves {
    flex-basis: 12.5rem;
  }
  .captures {
    flex-basis: 17rem;
  }
  .orders {
    flex: 1 1 100%;
  }
  .orders :global(.stamp) {
    min-width: min-content;
    min-height: 3rem;
    overflow-wrap: normal;
  }
  /* The pause between a letter and its reply is no lull. */
  .lull {
    animation: appear var(--t-move) 3s backwards;
  }
  @media (min-width: 62rem) {
    .top {
      padding: var(--s-1) var(--s-5);
    }
    .desk {
      gap: var(--s-5);
      padding: var(--s-2) var(--s-5);
    }
    .desk :global(p) {
      font-size: var(--text-2);
    }
    .tally {
      width: auto;
    }
    .orders {
      flex: 0 0 30rem;
    }
  }
  @media (max-height: 500px) and (orientation: landscape) {
    section {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) min(19rem, 45%);
    }
    section > :global(.live-board) {
      grid-area: 1 / 1 / span 2;
    }
    .desk {
      align-content: end;
      gap: var(--s-1) var(--s-3);
      padding: var(--s-2);
      border-top: 0;
    }
    .line,
    .orders {
      flex: 1 1 100%;
    }
  }
</style>
