<script lang="ts" module>
  import type { RoomModel } from '../model/room-model.svelte.ts';

  /** Whether this member is playing, so that the page's header gives way to this bar. */
  export function hasSeatBar({ view, play, red, ending }: RoomModel): boolean {
    return view?.phase === 'playing' && !ending && (play !== null || (red !== null && view.campaign !== null));
  }
</script>

<script lang="ts">
  import CoursePosition from '../../ui/parts/CoursePosition.svelte';
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { provideCast, useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import Term from '../../ui/parts/Term.svelte';
  import { timeWords } from '../model/match-words.ts';
  import { courseItemIn } from '../model/room-view.ts';
  import Countdown from './Countdown.svelte';
  import FoldedNotices from './FoldedNotices.svelte';
  import NightClock from './NightClock.svelte';
  import SetScore from './SetScore.svelte';

  /** Shows the seat, what it has been dealt in secret, and a clock or the place in the course. */
  let { model }: { model: Pick<RoomModel, 'view' | 'play' | 'now' | 'ends'> } = $props();

  const { play, view } = $derived(model);
  provideCast(() => play?.header ?? {});
  const cast = useCast();
  const secret = $derived(play === null ? '' : cast.secret(play.header));
  const campaign = $derived(view?.campaign ?? null);
  const item = $derived(view === null ? null : courseItemIn(view));
  const lastOrders = $derived(view?.game?.header.campaign?.ends);
  const limits = $derived(view?.game?.header.redLimits);
  const match = $derived(view?.versus?.match);
  const best = $derived(match?.ladder[0]);
  const hasClock = $derived(campaign !== null || limits !== undefined);
</script>

{#if play === null}
  <span class="red"><Icon name="attack" /></span>
  <h1 class="capital">{m.desk_red()}</h1>
{:else}
  <div class={['who row-2', { fills: item === null, whole: limits !== undefined && secret !== '' }]}>
    <Badge seat={play.seat} />
    <div class={{ tight: hasClock }}>
      <h1 class="capital" data-cuts>{cast.label(play.seat)}</h1>
      <!-- The clock occupies the secret's usual place, so the secret is shown here instead. -->
      {#if hasClock && secret !== ''}
        <p class="small muted" data-cuts>{secret}</p>
      {:else}
        <Term of={cast.term(play.seat)} below />
      {/if}
    </div>
    <FoldedNotices secret={hasClock ? secret : ''} />
  </div>
{/if}
{#if campaign !== null}
  <NightClock {model} {campaign} {lastOrders} />
{:else if limits !== undefined}
  <p class="foe small">
    <b class="one-line fault-text" data-cuts>
      {view?.red ? m.versus_against({ name: view.red.name ?? m.desk_red() }) : m.versus_left_short()}
    </b>
    {#if view?.red}
      <span>
        {best === undefined
          ? m.versus_moves({ count: limits.moves })
          : m.versus_best({ time: timeWords(best.seconds) })}
      </span>
    {/if}
  </p>
  <Countdown
    now={model.now}
    until={limits.ends}
    label={match ? m.versus_held() : m.versus_deadline()}
    countsUp={match !== undefined}
  />
{:else}
  <div class="aside">
    {#if item !== null}<CoursePosition {item} />{/if}
    {#if secret !== ''}<p class="muted">{secret}</p>{/if}
    {#if view?.set}<SetScore set={view.set} isPlaying />{/if}
  </div>
{/if}

<style>
  h1 {
    font: 700 var(--text-4) / 1.1 var(--font-display);
  }
  .who {
    position: relative;
    align-self: stretch;
    min-width: 0;
  }
  .fills {
    flex: 1 1 auto;
  }
  .fills + .aside {
    flex: 0 1000 auto;
  }
  /* Beside the clock, a second line of either text would push the desk off the screen. */
  .tight {
    min-width: 0;
  }
  .tight :is(h1, p) {
    overflow: hidden;
    line-height: 1.2;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 36rem) {
    .tight h1 {
      font-size: var(--text-3);
    }
  }
  .foe {
    display: grid;
    flex: 0 1 6rem;
    min-width: 0;
    container-type: inline-size;
    line-height: 1.15;
    text-align: right;
  }
  /* An officer needs to see their own time, so on the narrowest screens the opponent gives way. */
  .whole {
    flex-shrink: 0;
  }
  @container (max-width: 4.5rem) {
    .foe > * {
      display: none;
    }
  }
  .aside {
    flex: 1 1 0;
    text-align: right;
  }
  .aside :global(.course-place) {
    justify-content: flex-end;
    contain: inline-size;
  }
  .red {
    display: grid;
    flex: none;
    place-items: center;
    width: 2rem;
    height: 2rem;
    border-radius: 50%;
    background: var(--captured);
    color: var(--on-army);
  }
</style>
