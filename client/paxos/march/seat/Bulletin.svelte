<script lang="ts">
  import { untrack } from 'svelte';
  import { armyOf, proposersOf } from '../../../../shared/game/seats.ts';
  import { gapIn } from '../../../../shared/paxos/march/view.ts';
  import type { RoomView } from '../../../../shared/wire/room-view.ts';
  import Note from '../../../board/Note.svelte';
  import { m } from '../../../i18n/generated/messages.js';
  import Badge from '../../../parts/Badge.svelte';
  import { castHere } from '../../../parts/cast.ts';
  import Icon from '../../../parts/Icon.svelte';
  import Obstacle from '../../../seat/Obstacle.svelte';
  import { soundIn } from '../../../seat/sound.svelte.ts';
  import { nightBriefing } from '../../../words/nights.ts';
  import { newsOf } from './reading.ts';
  import type { AtDesk } from './at-desk.ts';
  import Departures from './Departures.svelte';

  /** Under the road: the score as this player knows it, and what matters most at the moment. */
  interface Props extends Omit<AtDesk, 'fort'> {
    guide: string | null;
    isClosed: boolean;
    connected: boolean;
    room: RoomView | null | undefined;
  }
  let { play, submission, now, guide, isClosed, connected, room }: Props = $props();

  const cast = castHere();
  const { march, armies, mission = 1 } = $derived(play.header);
  const run = $derived((gapIn(play.view)?.fort ?? march.forts + 1) - 1);
  const goal = $derived(march.goals.find((one) => one > run));
  const flood = $derived(Math.ceil((play.view.floodEnds - now) / 1000));

  const news = $derived(newsOf(play.view, now, cast));
  const shown = $derived(
    news
      .filter(({ spoken }) => !spoken)
      .slice(-6)
      .reverse(),
  );
  /** What happened before the page opened is not read out. */
  const openedAt = untrack(() => now);
  const fresh = $derived([...new Set(news.filter(({ at }) => at > openedAt).map(({ words }) => words))]);
  const latest = $derived(fresh.at(-1));
  $effect(() => {
    if (latest !== undefined) untrack(() => soundIn(room)?.ring(latest === shown[0]?.words ? 'turn' : 'letter'));
  });
</script>

<div class="bulletin">
  <Departures {play} />
  <div class="score small">
    <b>{m.march_run({ count: run })}</b>
    {#if goal !== undefined}<span>{m.march_next_star({ goal })}</span>{/if}
    <span class="banners">
      <Icon name="attack" />
      {#each proposersOf(armies) as officer (officer)}
        {@const count = play.view.pages.slice(0, run).filter(({ order }) => order?.by === officer).length}
        {@const beyond = play.view.pages.slice(run).filter(({ order }) => order?.by === officer).length}
        <span
          class:own={armyOf(officer) === armyOf(play.seat)}
          role="img"
          aria-label={m.march_banners({ who: cast.label(officer), count })}
        >
          <Badge seat={officer} />{count}{#if beyond > 0 && armies === 3}<i>+{beyond}</i>{/if}
        </span>
      {/each}
    </span>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls if the notes outgrow the valley) -->
  <div class="notes stack-1" role="region" aria-label={m.board_notes()} tabindex="0">
    <Obstacle {submission} />
    <div class="stack-1 no-gap" role="status">
      {#if submission.pending && !connected}<Note>{m.letter_kept()}</Note>
      {:else if isClosed}<Note>{m.march_closed()}</Note>
      {:else if play.view.down}<Note tone="warning">{m.table_raided()}</Note>
      {:else if flood > 0}
        <p class="flood row-2">
          <Icon name="flood" /><span aria-hidden="true">{m.march_news_flood({ seconds: flood })}</span>
          <span class="hidden">{m.march_news_flooded()}</span>
        </p>
      {:else if guide !== null && submission.obstacle === null}<Note>{guide}</Note>{/if}
    </div>
    {#each shown as { at, words } (`${at} ${words}`)}
      <p class="line">{cast.sentence(words)}</p>
    {:else}
      {#if (guide === null || mission === 1) && flood <= 0 && submission.obstacle === null}<p>
          {nightBriefing(cast, mission)}
        </p>{/if}
    {/each}
  </div>
  <div class="hidden" role="log" aria-label={m.march_news()}>
    {#each fresh as words (words)}<p>{words}</p>{/each}
  </div>
</div>

<style>
  .bulletin {
    position: relative;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    padding: 0 var(--s-1);
    color: var(--on-valley);
    contain: size;
  }
  .score,
  .banners,
  .banners > span {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    white-space: nowrap;
  }
  .score {
    padding: 3px 0;
  }
  .banners {
    gap: 2px;
    margin-left: auto;
  }
  .banners > span {
    gap: 2px;
    padding: 0 3px 0 1px;
    border: 1px solid transparent;
    border-radius: var(--r-round);
  }
  .banners > .own {
    background: var(--raised);
    color: var(--ink);
  }
  .banners :global(svg) {
    width: 1rem;
    height: 1rem;
  }
  .notes {
    position: relative;
    align-content: start;
    padding: 1px;
    overflow-y: auto;
    padding-bottom: var(--s-2);
    mask-image: linear-gradient(to top, transparent, #000 var(--s-2));
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  .flood {
    padding: var(--s-1) var(--s-2);
    border-radius: var(--r-control);
    background: var(--away-soft);
    color: var(--ink);
  }
  .line {
    animation: arrive var(--t-seal) var(--ease);
  }
  .line + .line {
    color: var(--on-valley-2);
    font-size: var(--text-1);
  }
  @keyframes arrive {
    from {
      transform: translateY(-0.75rem);
    }
  }
</style>
