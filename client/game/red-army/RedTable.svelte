<script lang="ts">
  import { RED_MOVE_MS, RED_MOVES, type RedMove } from '#shared/engine/game/commands.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import type { WireCommand } from '#shared/wire/schemas.ts';
  import Note from '../../ui/board/Note.svelte';
  import Stamp from '../../ui/board/Stamp.svelte';
  import { m } from '#messages';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import { estimateProgress, stopsBefore, type MessengerUpdate, type SeenMessenger } from '../model/red-army-view.ts';
  import Briefing, { BRIEFING_MS } from '../seat/Briefing.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { MessengerInFlight } from './Messengers.svelte';
  import { redGoalOf } from './red-goal.ts';
  import RedBar from './RedBar.svelte';
  import LiveBoard from './LiveBoard.svelte';
  import { fromToWords } from '../../ui/words/named-cast.ts';
  import { useCast } from '../../ui/parts/cast.ts';

  /** The screen of whoever commands the red army. In a campaign it has a few catches, and against friends a few moves. */
  let {
    model,
    view,
  }: { model: Pick<RoomModel, 'arrange' | 'red' | 'act' | 'rule' | 'now' | 'ends' | 'lesson'>; view: RoomView } =
    $props();

  const cast = useCast();

  const clock = new PolledValue(() => model.now());

  const aim = $derived(redGoalOf(model.lesson, view));
  const seen = $derived.by(() => {
    const march = model.red?.march;
    const { captured = 0, arrived = 0, news = null } = march ?? {};
    return { walkers: [...(march?.walkers.values() ?? [])], captured, arrived, news, raided: new Map(march?.raided) };
  });

  const stopped = (before: number): number => (model.red === null ? 0 : stopsBefore(model.red.march, before));

  const header = $derived(view.game?.header);
  const limits = $derived(header?.redLimits);
  const budget = $derived(header?.campaign?.catches ?? limits?.moves);
  const left = $derived((budget ?? 0) - (model.red?.march.spent ?? 0));

  /** The walking time in ms of game time. These games have quicker messengers, which would seem to vanish halfway. */
  const walk = $derived(view.campaign === null && limits === undefined ? undefined : 5000);
  const messengers = $derived(
    seen.walkers.map((walker) => ({
      ...walker,
      progress: estimateProgress(walker, clock.now, walk),
      state: stateWords(walker),
    })),
  );

  function stateWords({ held, slowed, left, since }: SeenMessenger): string {
    const seconds = Math.max(0, Math.floor((clock.now - (held ? since : left)) / 1000));
    if (held) return m.red_held({ seconds });
    return slowed ? m.red_slowed() : m.red_walks({ seconds });
  }

  /** For how long the result of a tap replaces the tip, in milliseconds of game time. */
  const RESULT_MS = 4000;
  let result = $state.raw<{ readonly words: () => string; readonly at: number } | null>(null);
  let weapon = $state<Exclude<RedMove, 'raid'>>('capture');
  /** The targets of the moves that await an answer. A double tap must not spend a second move on one. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- Nothing is drawn from it.
  const aimedAt = new Set<string>();

  async function strike(target: string, command: WireCommand & { type: RedMove }, done: () => string): Promise<void> {
    if (aimedAt.has(target) || left <= 0) return;
    aimedAt.add(target);
    const refused = RED_MOVES[command.type] > left ? m.red_too_dear : await model.act(command);
    aimedAt.delete(target);
    const words = typeof refused === 'function' ? refused : refused ? () => refusalWords(refused) : done;
    result = { words, at: clock.now };
  }

  function stop(messenger: MessengerInFlight): void {
    const { key, letter, copy } = messenger;
    const say = { capture: SAYS.captured, hold: SAYS.held, copy: m.red_says_copied }[weapon];
    void strike(key, { type: weapon, letter, copy }, () => say({ way: fromToWords(messenger, cast) }));
  }

  const raid = (seat: Seat): void =>
    void strike(seat, { type: 'raid', seat }, () => m.red_says_raided({ who: cast.label(seat) }));

  const advice = $derived.by(() => {
    if (result !== null && clock.now - result.at < RESULT_MS) return result.words();
    if (limits !== undefined) return left > 0 ? m.red_versus_tip({ weapon }) : m.red_versus_spent();
    return left > 0 ? cast.redTip(view.armies) : m.red_night_spent();
  });

  const SAYS = {
    held: m.red_says_held,
    goes: m.red_says_goes,
    slowed: m.red_says_slowed,
    delivered: m.red_says_delivered,
    captured: m.red_says_captured,
  };
  const newsWords = ({ what, walker }: MessengerUpdate): string => SAYS[what]({ way: fromToWords(walker, cast) });
</script>

{#snippet allowance(words: string)}
  <div class="row-2">
    <p class="bold" role="status">{words}</p>
    {#each { length: budget ?? 0 }, i (i)}<i class={{ spent: i >= left }}></i>{/each}
  </div>
{/snippet}

{#if view.campaign === null}<h1 class="hidden">{m.red_heading()}</h1>{/if}
<p class="hidden" role="status">{seen.news === null ? '' : newsWords(seen.news)}</p>
<LiveBoard
  {model}
  {view}
  {messengers}
  raided={seen.raided}
  now={clock.now}
  oncatch={budget === undefined ? undefined : stop}
  onraid={limits && raid}
>
  {#snippet empty()}
    {#if budget === undefined || header === undefined}
      <Note>{seen.captured + seen.arrived === 0 ? m.red_words() : m.red_waiting()}</Note>
    {:else if limits !== undefined}
      <Note>{seen.captured + seen.arrived === 0 ? m.red_versus_words() : m.red_night_empty()}</Note>
    {:else if clock.now < BRIEFING_MS}
      <Briefing {header}>{m.red_night_job()}</Briefing>
    {:else}
      <Note>{m.red_night_empty()}</Note>
    {/if}
  {/snippet}
  {#snippet goal()}
    {#if budget === undefined}
      <RedBar {model} {view} goal={aim} now={clock.now} {stopped}>
        <p class="small muted">{m.red_count(seen)}</p>
      </RedBar>
    {:else if limits !== undefined}
      <RedBar {model} {view} goal={null} now={clock.now} {stopped} />
      {@render allowance(m.red_moves({ left, budget }))}
      <div class="line-1" role="group" aria-label={m.red_weapon()}>
        {#each
          [
            ['capture', m.watch_capture()],
            ['hold', m.watch_hold()],
            ['copy', m.watch_copy_it()],
          ] as const as [move, title] (move)
        }
          {const detail = $derived(move === 'hold' ? m.room_seconds({ seconds: RED_MOVE_MS.hold / 1000 }) : '')}
          <Stamp {title} {detail} pressed={weapon === move} onpress={() => (weapon = move)} />
        {/each}
      </div>
      <p class="advice small muted">{advice}</p>
    {:else}
      <section class="stack-1" aria-label={m.red_night_bar()}>
        <p class="heading-3-tight">{cast.redGoal()}</p>
        {@render allowance(m.red_budget({ left, budget }))}
        <p class="advice small muted">{advice}</p>
      </section>
    {/if}
  {/snippet}
</LiveBoard>

<style>
  .bold {
    margin-right: auto;
    white-space: nowrap;
  }
  i {
    flex: 0 1 1.5rem;
    aspect-ratio: 1;
    border: 2px solid var(--captured);
    border-radius: 50%;
    background: var(--captured);
    forced-color-adjust: none;
  }
  .spent {
    border-style: dashed;
    background: none;
  }
  /* Two lines are kept free, so that the valley never moves. */
  .advice {
    min-height: 2.5em;
    line-height: 1.25;
  }
</style>
