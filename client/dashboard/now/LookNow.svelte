<script lang="ts">
  import { untrack } from 'svelte';
  import type { DeskView, PlayedGame } from '../../../shared/wire/class-view.ts';
  import type { DebriefPlace } from '../../../shared/wire/debrief.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { FirstShow } from './first-show.svelte.ts';
  import { Ticking } from '../../parts/ticking.svelte.ts';
  import { lastOrdersLeft } from '../plan/last-orders.ts';
  import { GamesCache } from '../sessions/games-cache.svelte.ts';
  import WorthShowing from '../sessions/WorthShowing.svelte';

  /** The games of the last round, the one most worth showing first. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    first: FirstShow;
    /** Starts a debrief of a game with the whole class. */
    onlead: (session: string, from: DebriefPlace) => void;
  }
  let { model, view, first, onlead }: Props = $props();

  const clock = new Ticking(() => performance.now());
  const seconds = $derived((clock.now > 0 ? lastOrdersLeft(model.rooms) : null) ?? 0);
  const cache = untrack(() => new GamesCache(model.request));

  const round = $derived(
    view.played.filter((one) => one.round === view.plan.round && one.assignment === undefined && !one.gone),
  );
  const over = $derived(round.filter((game) => !isOn(game)));

  function isOn({ room, session }: PlayedGame): boolean {
    const its = model.rooms.get(room)?.view ?? null;
    return its?.phase === 'playing' && its.game?.session === session;
  }
</script>

{#if round.length === 0}<p class="quiet large">{m.now_no_games()}</p>{/if}
{#if over.length < round.length}
  <p class="large" role="status">{m.now_last_orders({ count: round.length - over.length, seconds })}</p>
{/if}
{#if over.length > 0}
  <WorthShowing
    {cache}
    {view}
    rooms={model.rooms}
    games={over}
    shows={first.due && over.length === round.length ? first.wait : null}
    {onlead}
  />
{/if}
