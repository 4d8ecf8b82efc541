<script lang="ts">
  import type { RoomView } from '../../../shared/wire/room-view.ts';
  import Note from '../../ui/board/Note.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { Ticking } from '../../ui/parts/ticking.svelte.ts';
  import { progressOf, stopsBefore, type News, type Walker } from '../model/red-army-view.ts';
  import Briefing, { BRIEFING_MS } from '../seat/Briefing.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { Walking } from './Messengers.svelte';
  import { redGoalOf } from './red-goal.ts';
  import RedBar from './RedBar.svelte';
  import LiveBoard from './LiveBoard.svelte';
  import { wayWords } from '../../ui/words/named-cast.ts';
  import { castHere } from '../../ui/parts/cast.ts';

  /** The screen of whoever commands the red army. In a campaign it has a few catches, and no other command. */
  let { model, view }: { model: Pick<RoomModel, 'red' | 'act' | 'rule' | 'now' | 'ends' | 'lesson'>; view: RoomView } =
    $props();

  const cast = castHere();

  const clock = new Ticking(() => model.now());

  const aim = $derived(redGoalOf(model.lesson, view));
  const seen = $derived.by(() => {
    const march = model.red?.march;
    const { captured = 0, arrived = 0, news = null } = march ?? {};
    return { walkers: [...(march?.walkers.values() ?? [])], captured, arrived, news, raided: new Map(march?.raided) };
  });

  const stopped = (before: number): number => (model.red === null ? 0 : stopsBefore(model.red.march, before));

  /** A campaign's messengers are quicker, and would seem to vanish halfway. In milliseconds of game time. */
  const walk = $derived(view.campaign === null ? undefined : 5000);
  const messengers = $derived(
    seen.walkers.map((walker) => ({
      ...walker,
      progress: progressOf(walker, clock.now, walk),
      state: stateWords(walker),
    })),
  );

  function stateWords({ held, slowed, left, since }: Walker): string {
    const seconds = Math.max(0, Math.floor((clock.now - (held ? since : left)) / 1000));
    if (held) return m.red_held({ seconds });
    return slowed ? m.red_slowed() : m.red_walks({ seconds });
  }

  const header = $derived(view.game?.header);
  const budget = $derived(header?.campaign?.catches);
  const left = $derived((budget ?? 0) - (model.red?.march.caught ?? 0));

  /** For how long the result of a tap replaces the tip, in milliseconds of game time. */
  const RESULT_MS = 4000;
  let result = $state.raw<{ readonly words: () => string; readonly at: number } | null>(null);
  let isCatching = false;

  async function capture(messenger: Walking): Promise<void> {
    // A double tap must not spend a second catch.
    if (isCatching || left <= 0) return;
    isCatching = true;
    const refused = await model.act({ type: 'capture', letter: messenger.letter, copy: messenger.copy });
    isCatching = false;
    const words = (): string => (refused ? refusalWords(refused) : SAYS.captured({ way: wayWords(messenger, cast) }));
    result = { words, at: clock.now };
  }

  const advice = $derived.by(() => {
    if (result !== null && clock.now - result.at < RESULT_MS) return result.words();
    return left > 0 ? cast.redTip(view.armies) : m.red_night_spent();
  });

  const SAYS = {
    held: m.red_says_held,
    goes: m.red_says_goes,
    slowed: m.red_says_slowed,
    delivered: m.red_says_delivered,
    captured: m.red_says_captured,
  };
  const newsWords = ({ what, walker }: News): string => SAYS[what]({ way: wayWords(walker, cast) });
</script>

{#if view.campaign === null}<h1 class="hidden">{m.red_heading()}</h1>{/if}
<p class="hidden" role="status">{seen.news === null ? '' : newsWords(seen.news)}</p>
<LiveBoard
  {model}
  {view}
  {messengers}
  raided={seen.raided}
  now={clock.now}
  oncatch={budget === undefined ? undefined : (messenger: Walking) => void capture(messenger)}
>
  {#snippet empty()}
    {#if budget === undefined || header === undefined}
      <Note>{seen.captured + seen.arrived === 0 ? m.red_words() : m.red_waiting()}</Note>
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
    {:else}
      <section class="stack-1" aria-label={m.red_night_bar()}>
        <p class="heading-3-tight">{cast.redGoal()}</p>
        <div class="row-2">
          <p class="bold" role="status">{m.red_budget({ left, budget })}</p>
          {#each { length: budget }, i (i)}<i class:spent={i >= left}></i>{/each}
        </div>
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
