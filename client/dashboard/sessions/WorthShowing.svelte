<script lang="ts">
  import type { DeskView, PlayedGame } from '../../../shared/wire/class-view.ts';
  import type { DebriefPlace } from '../../../shared/wire/debrief.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import GoalMark from '../rooms/GoalMark.svelte';
  import type { Mistake } from '../../class/protocol-parts.ts';
  import { castHere } from '../../parts/cast.ts';
  import type { GamesCache } from './games-cache.svelte.ts';
  import { goalsOf } from './session-goal.ts';
  import type { SessionsModel } from './sessions-model.ts';

  /** Ranks one round's games by how much they are worth showing, and gives the reason for each. */
  interface Props {
    cache: GamesCache;
    view: DeskView;
    rooms: SessionsModel['rooms'];
    /** The finished games. */
    games: readonly PlayedGame[];
    /** Milliseconds until the first game is presented automatically. If null, the user must press a button. */
    shows?: number | null;
    /** Starts a debrief with the whole class, at the game's interesting moment. */
    onlead: (session: string, from: DebriefPlace) => void;
  }
  let { cache, view, rooms, games, shows = null, onlead }: Props = $props();

  const cast = castHere();
  const uid = $props.id();

  $effect(() => {
    for (const { session } of games) cache.want(session);
  });

  const coming = $derived(games.some(({ session }) => (cache.entries.get(session)?.state ?? 'coming') === 'coming'));
  const listed = $derived(
    games
      .flatMap(({ session, room, lesson }) => {
        const entry = cache.entries.get(session);
        if (entry?.state !== 'fetched' || entry.review === null) return [];
        return [
          {
            ...entry.review(goalsOf(lesson, rooms)),
            session,
            players: entry.players,
            number: view.rooms.indexOf(room) + 1,
          },
        ];
      })
      .toSorted((a, b) => a.rank - b.rank),
  );
  $effect(() => {
    const best = coming ? undefined : listed[0];
    if (shows === null || best === undefined) return;
    const timer = setTimeout(() => onlead(best.session, best.from), shows);
    return () => clearTimeout(timer);
  });

  /** The student's name, or the seat's label if the name is unknown. */
  function who({ player, by }: Mistake, players: Readonly<Record<string, string>>): string {
    const student = player !== null && Object.hasOwn(players, player) ? players[player] : undefined;
    return view.students.find((one) => one.student === student)?.name ?? cast.label(by);
  }
</script>

<section class="stack-2" aria-labelledby="{uid}-heading">
  <h2 class="heading-3" id="{uid}-heading">{m.worth_title()}</h2>
  {#if coming}
    <p class="quiet">{m.keep_coming()}</p>
  {:else}
    <ol>
      {#each listed as game, i (game.session)}
        {@const { mistake, from } = game}
        {@const room = game.number === 0 ? m.worth_closed_room() : m.board_room({ number: game.number })}
        <li>
          <span class="rank" aria-hidden="true">{i + 1}</span>
          <div>
            <h3><span>{room}</span> <GoalMark goal={game.goal} /></h3>
            <p>{game.why(mistake === null ? '' : who(mistake, game.players))}</p>
            {#if mistake !== null}
              <p class="small rule">
                <Icon name="warn" />{m.people_broken({ rule: m[`rule_${mistake.rule}_name` as const]() })}
              </p>
            {/if}
          </div>
          <button class="button" aria-label={m.worth_show_at({ room })} onclick={() => onlead(game.session, from)}>
            <Icon name="host" />{m.worth_show()}
          </button>
        </li>
      {/each}
    </ol>
  {/if}
</section>

<style>
  section,
  ol {
    justify-self: stretch;
    max-width: 52rem;
  }
  li {
    display: grid;
    grid-template-columns: 1.5rem minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s-2) var(--s-3);
    padding: var(--s-2) 0;
    border-bottom: 1px solid var(--edge);
    line-height: 1.35;
  }
  .rank,
  h3 {
    font: 700 var(--text-3) / 1.3 var(--font-display);
  }
  .rank {
    font-size: var(--text-4);
    color: var(--ink-2);
  }
  h3 {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s-3);
  }
  .rule {
    display: flex;
    align-items: center;
    gap: 0.3rem;
    color: var(--violation);
  }
  .rule :global(.icon) {
    width: 0.95rem;
    height: 0.95rem;
  }
</style>
