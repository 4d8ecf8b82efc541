<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { Ticking } from '../parts/ticking.svelte.ts';
  import { progressOf, stopsBefore, type News, type Walker } from '../play/red-army-view.ts';
  import { lessonAt } from '../lessons/lesson-at.ts';
  import { redGoalOf } from './red-goal.ts';
  import RedBar from './RedBar.svelte';
  import LiveBoard from './LiveBoard.svelte';
  import { wayWords } from '../words/letters.ts';
  import { castHere } from '../parts/cast.ts';

  /** The screen of a student who commands the red army. */
  let { model, view }: { model: Pick<RoomModel, 'red' | 'rule' | 'now' | 'ends'>; view: RoomView } = $props();

  const cast = castHere();

  const clock = new Ticking(() => model.now());

  const aim = $derived(redGoalOf(view.lesson === null ? null : lessonAt(view.lesson), view));
  const seen = $derived.by(() => {
    const march = model.red?.march;
    const { captured = 0, arrived = 0, news = null } = march ?? {};
    return { walkers: [...(march?.walkers.values() ?? [])], captured, arrived, news, raided: new Map(march?.raided) };
  });

  const stopped = (before: number): number => (model.red === null ? 0 : stopsBefore(model.red.march, before));

  const messengers = $derived(
    seen.walkers.map((walker) => ({ ...walker, progress: progressOf(walker, clock.now), state: stateWords(walker) })),
  );

  function stateWords({ held, slowed, left, since }: Walker): string {
    const seconds = Math.max(0, Math.floor((clock.now - (held ? since : left)) / 1000));
    if (held) return m.red_held({ seconds });
    return slowed ? m.red_slowed() : m.red_walks({ seconds });
  }

  const SAYS = {
    held: m.red_says_held,
    goes: m.red_says_goes,
    slowed: m.red_says_slowed,
    delivered: m.red_says_delivered,
    captured: m.red_says_captured,
  };
  const newsWords = ({ what, walker }: News): string => SAYS[what]({ way: wayWords(walker, cast) });
</script>

<h1 class="hidden">{m.red_heading()}</h1>
<p class="hidden" role="status">{seen.news === null ? '' : newsWords(seen.news)}</p>
<LiveBoard
  {model}
  {view}
  {messengers}
  raided={seen.raided}
  now={clock.now}
  empty={seen.captured + seen.arrived === 0 ? m.red_words() : m.red_waiting()}
>
  {#snippet goal()}
    <RedBar {model} {view} goal={aim} now={clock.now} {stopped}>
      <p class="small muted">{m.red_count(seen)}</p>
    </RedBar>
  {/snippet}
</LiveBoard>
