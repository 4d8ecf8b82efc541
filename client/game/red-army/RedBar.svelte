<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Goal } from '#shared/learning/lessons/lesson.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { isBattle } from '#shared/engine/game/mode.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { nameIn, timeWords } from '../model/match-words.ts';
  import LeaveButton from '../seat/LeaveButton.svelte';
  import { formatGameTime } from '../../ui/words/events.ts';
  import { useCast } from '../../ui/parts/cast.ts';

  interface Props {
    model: Pick<RoomModel, 'rule' | 'ends' | 'arrange'>;
    view: RoomView;
    /** Null outside a lesson. */
    goal: Goal | null;
    /** Game time. */
    now: number;
    children?: Snippet | undefined;
  }
  let { model, view, goal, now, children }: Props = $props();

  const cast = useCast();
  const protocols = offeredProtocols();

  const limits = $derived(view.game?.header.redLimits);
  const match = $derived(view.versus?.match);
  const usualGoal = $derived.by(() => {
    const best = match?.ladder[0];
    if (best !== undefined) return m.red_goal_beat({ name: nameIn(view, best.member), time: timeWords(best.seconds) });
    if (match !== undefined) return m.red_goal_match();
    if (limits !== undefined) return m.red_goal_versus();
    return isBattle(view) && protocolIn(protocols, view).outline.hasCunning ? m.red_goal_battle() : cast.redGoal();
  });

  const delay = $derived(goal?.kind === 'delay' ? goal.for : null);
  /** The clock counts down to the goal, or else to dawn. In a match, or if neither lies ahead, it counts up. */
  const deadline = $derived.by(() => {
    if (match !== undefined) return null;
    return delay !== null && (now < delay || model.ends === null) ? delay : (model.ends ?? limits?.ends ?? null);
  });
  const shown = $derived(deadline === null ? now : Math.max(0, Math.ceil((deadline - now) / 1000) * 1000));
  const running = $derived(view.game?.running === true);

  function clockWords(): string {
    if (!running) return m.red_clock_paused();
    if (match !== undefined) return m.red_clock_of({ limit: formatGameTime(limits?.ends ?? 0) });
    if (deadline === null) return m.red_clock_played();
    return deadline === delay || limits ? m.red_clock_left() : m.red_clock_dawn();
  }

  /** Only a host may end a game. A student doing homework calls dawn instead. */
  function end(): void {
    void model.rule(view.you.host ? { type: 'end' } : { type: 'dawn', within: 0 });
  }
</script>

<section class="row-2" aria-label={m.red_bar()}>
  <p class="clock" role="timer">
    <b class="heading-5">{formatGameTime(shown)}</b> <span class="small muted">{clockWords()}</span>
  </p>
  <p class="goal bold">{delay === null ? usualGoal : m.red_goal_delay({ seconds: Math.round(delay / 1000) })}</p>
  <div class="buttons">
    {@render children?.()}
    {#if view.you.host || view.attempt !== null}
      <button
        class={['button square', running ? 'plain' : 'primary']}
        aria-label={running ? m.host_pause() : m.host_resume()}
        onclick={() => void model.rule({ type: running ? 'pause' : 'resume' })}
      >
        <Icon name={running ? 'pause' : 'play'} />
      </button>
      {#if view.you.host || model.ends === null}
        <SureButton icon label={m.host_end()} sure={m.host_end_sure()} onsure={end}><Icon name="stop" /></SureButton>
      {/if}
    {:else if view.class === null}
      <LeaveButton {model} code={view.code} plain />
    {/if}
  </div>
</section>

<style>
  section {
    min-height: var(--touch);
  }
  .clock {
    display: grid;
    flex: none;
    min-width: 3.25rem;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .clock > * {
    line-height: 1.05;
  }
  .goal {
    flex: 1 1 0;
    min-width: 0;
    font-size: var(--text-1);
    line-height: 1.15;
    overflow-wrap: anywhere;
    text-wrap: balance;
  }
  /* A request for confirmation takes the goal's place, so that the valley doesn't move. */
  section:has(:global(.asked)) .goal {
    height: 0;
    visibility: hidden;
  }
  .buttons {
    display: flex;
    gap: 2px;
    white-space: nowrap;
  }
  .buttons > :global(.plain:not(.square)) {
    padding-inline: var(--s-1);
  }
  @media (min-width: 62rem) {
    .clock {
      display: flex;
      align-items: baseline;
      gap: var(--s-1);
      min-width: 8rem;
    }
    .goal {
      font-size: var(--text-3);
      text-align: center;
    }
    .buttons {
      justify-content: end;
      min-width: 8rem;
    }
  }
  @media (max-height: 500px) and (orientation: landscape) {
    section {
      flex-wrap: wrap;
      justify-content: space-between;
    }
    .goal {
      order: 1;
      flex-basis: 100%;
    }
  }
</style>
