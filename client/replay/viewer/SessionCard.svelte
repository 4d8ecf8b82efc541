<script lang="ts">
  import { untrack } from 'svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { playableProtocols } from '../../protocol.ts';
  import { listed } from '../../ui/words/text.ts';
  import { countMistakes } from './summary.ts';
  import { fetchClassGame } from '../library/class-games.ts';
  import type { PastGame } from '../library/games.ts';
  import { library } from '../library/library.ts';
  import NightStars from '../library/NightStars.svelte';
  import { gameTitle } from '../library/past-games.ts';
  import type { SessionSummary } from '../library/stored-session.ts';
  import { gameSubjectWords } from '../library/words.ts';
  import { summaryOfGame, type PastGameSummary } from './summary-of-game.ts';

  /** A past game. It is read and judged only when it comes near the screen. */
  interface Props {
    card: PastGame;
    ondelete?: ((title: string) => void) | undefined;
    /** Called if the game, once fetched from its class, has nothing to replay. */
    onempty?: () => void;
  }
  let { card, ondelete, onempty }: Props = $props();

  const protocols = playableProtocols();

  let isNear = $state(false);
  let fetched = $state.raw<SessionSummary>();
  let told = $state.raw<PastGameSummary>({});

  const game = $derived({ ...card, ...fetched });
  const { cast, full } = $derived(protocolIn(protocols, game));
  const title = $derived(gameTitle(protocols, game));
  const summary = $derived(told.summary?.());
  // The stored `quadrant` is judged by the full rules, so it isn't used for a puzzle, whose plan doesn't follow them.
  const result = $derived(
    summary?.headline.words ?? (card.origin !== 'puzzle' && card.quadrant && cast.quadrant(card.quadrant)),
  );
  const details = $derived.by(() => {
    const { place = game.seat, seat, ended, night } = game;
    const count = countMistakes(summary?.charges ?? []);
    const own = countMistakes(summary?.charges.filter(({ isOwn }) => isOwn) ?? []);
    const as = seat === null ? m.library_as : m.library_as_only;
    const students = card.listed?.students?.map(({ name }) => name) ?? [];
    return [
      card.origin === 'file' && card.name,
      game.title && gameSubjectWords(protocols, game),
      students.length > 0 && listed(students),
      night?.progress && m.fort_progress(night.progress),
      night?.replaced && m.campaign_replaced(),
      place === 'red' ? m.library_as_red() : place && as({ who: cast.label(place) }),
      count > 0 && (place ? m.library_mistakes_own({ count, own }) : m.verdict_mistakes({ count })),
      !ended && m.library_unended(),
    ].filter(Boolean);
  });

  /** Changes only when the game does. The list passes a new card object each time that it loads, even for the same game. */
  const version = $derived([card.id, card.events, card.outcome, card.seat && card.listed?.code].join());
  $effect(() => {
    void version;
    if (isNear) void untrack(read).catch(() => null);
  });

  async function read(): Promise<void> {
    const { id, seat, isRemote, listed: inClass } = card;
    // The class may have released a game of which this browser has only one seat's view.
    const asking =
      inClass && (isRemote || seat !== null) ? fetchClassGame(protocols, inClass.session, inClass.code) : null;
    const given = await (isRemote ? asking : asking?.catch(() => null));
    if (isRemote && given?.card.hasMove !== true) return onempty?.();
    const best = isRemote || given?.body.kind === 'record' ? given : null;
    fetched = best ? { ...best.card, lesson: card.lesson ?? null } : undefined;
    const kept = best ?? (await library.find(id));
    if (kept !== null) told = await summaryOfGame(protocols, { card: game, body: kept.body });
  }

  function watch(element: HTMLElement): () => void {
    const onseen = (seen: IntersectionObserverEntry[]) => (isNear ||= seen.some((one) => one.isIntersecting));
    const observer = new IntersectionObserver(onseen, { rootMargin: '300px' });
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<li class="game card" {@attach watch}>
  <div class="picture small" aria-hidden="true">
    {#if told.game && full.value?.thumbnail}
      <full.value.thumbnail game={told.game} />
    {:else if game.protocol !== undefined}
      <p>{cast.title()}</p>
    {/if}
  </div>
  <div class="words stretched breaks">
    <h3 class="heading-4"><bdi>{title}</bdi></h3>
    {#if result}<p class={{ 'fault-text': summary?.headline.tone === 'broken' }}>{result}</p>{/if}
    <p class="small quiet">
      {#if game.night?.stars && !game.night.replaced}<NightStars stars={game.night.stars} />{/if}
      {details.join(' · ')}
    </p>
  </div>
  <p class="acts line-1">
    <a
      class="button"
      id="game-{card.id}"
      href={withBase(`/replay/${encodeURIComponent(card.id)}`)}
      aria-label={m.keep_named({ what: m.library_replay(), game: title })}
    >
      <Icon name="play" />{m.library_replay()}
    </a>
    {#if ondelete}
      <SureButton
        deletes
        icon
        sure={m.keep_delete_sure()}
        label={m.keep_named({ what: m.keep_delete(), game: title })}
        onsure={() => ondelete(title)}
      >
        <Icon name="close" />
      </SureButton>
    {/if}
  </p>
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-2) var(--s-3);
    padding: var(--s-2);
  }
  .picture {
    display: grid;
    align-content: center;
    width: 10.5rem;
    height: 5.75rem;
    overflow: hidden;
    border-radius: var(--r-control);
    background: var(--valley);
    color: var(--on-valley-2);
    text-align: center;
  }
  .acts {
    justify-content: flex-end;
    margin-left: auto;
  }
  @media (max-width: 36rem) {
    .words {
      order: -1;
      flex-basis: 100%;
    }
    .picture {
      width: 9.25rem;
    }
  }
</style>
