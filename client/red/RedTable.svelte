<script lang="ts">
  import type { RedCommand } from '../../shared/game/commands.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { Ticking } from '../parts/ticking.svelte.ts';
  import WayMap from '../map/WayMap.svelte';
  import { progressOf, stopsBefore, type News } from '../play/red-army-view.ts';
  import { lessonAt } from '../lessons/lesson-at.ts';
  import { redGoalOf } from './red-goal.ts';
  import RedBar from './RedBar.svelte';
  import RedMessengers from './RedMessengers.svelte';
  import { wayWords } from '../words/letters.ts';
  import { castHere } from '../parts/cast.ts';
  import Raids from './Raids.svelte';

  /** The table of a student who commands the red army. */
  let { model, view }: { model: Pick<RoomModel, 'red' | 'rule' | 'now' | 'ends'>; view: RoomView } = $props();

  const cast = castHere();

  const clock = new Ticking(() => model.now());

  const goal = $derived(redGoalOf(view.lesson === null ? null : lessonAt(view.lesson), view));
  const seen = $derived.by(() => {
    const march = model.red?.march;
    const { captured = 0, arrived = 0, news = null } = march ?? {};
    return { walkers: [...(march?.walkers.values() ?? [])], captured, arrived, news, raided: new Map(march?.raided) };
  });

  const stopped = (before: number): number => (model.red === null ? 0 : stopsBefore(model.red.march, before));

  function newsWords({ what, walker }: News): string {
    const way = wayWords(walker, cast);
    switch (what) {
      case 'departed':
        return m.red_says_departed({ way });
      case 'held':
        return m.red_says_held({ way });
      case 'goes':
        return m.red_says_goes({ way });
      case 'slowed':
        return m.red_says_slowed({ way });
      case 'delivered':
        return m.red_says_delivered({ way });
      case 'captured':
        return m.red_says_captured({ way });
    }
  }
</script>

<div class="red">
  <header class="full-row">
    <h1 class="heading-5">{m.red_heading()}</h1>
    <p class="muted">{m.red_words()}</p>
  </header>
  <RedBar {model} {view} {goal} now={clock.now} {stopped} />
  <div class="stack-2">
    <WayMap
      red
      armies={view.armies}
      down={[...seen.raided.keys()]}
      ways={seen.walkers.map((walker) => ({ ...walker, progress: progressOf(walker, clock.now) }))}
      label={m.red_map({ count: seen.walkers.length })}
    />
    <p class="row-2 bold">
      <Icon name="close" />{m.red_count({ captured: seen.captured, arrived: seen.arrived })}
    </p>
    <p class="news muted" role="status">{seen.news === null ? '' : newsWords(seen.news)}</p>
  </div>
  <div class="stack-4">
    <RedMessengers
      walkers={seen.walkers}
      now={clock.now}
      command={(command: RedCommand) => void model.rule(command)}
    /><Raids {model} {view} raided={seen.raided} now={clock.now} />
  </div>
</div>

<style>
  .red {
    display: grid;
    grid-template-columns: minmax(0, 1.3fr) minmax(0, 1fr);
    gap: var(--s-4) var(--s-5);
    align-items: start;
    max-width: 84rem;
    margin: 0 auto;
    padding: var(--s-4) var(--s-5);
  }
  header p {
    max-width: 48rem;
  }
  .news {
    min-height: 1.5em;
  }
  @media (max-width: 900px) {
    .red {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--s-2);
      padding: var(--s-3) var(--s-4);
    }
  }
</style>
