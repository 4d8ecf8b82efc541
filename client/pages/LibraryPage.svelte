<script lang="ts">
  import { tick } from 'svelte';
  import { protocolIn } from '../../shared/engine/game/protocol-id.ts';
  import SureButton from '../ui/parts/SureButton.svelte';
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import Page from '../ui/parts/Page.svelte';
  import type { SessionSummary } from '../replay/library/stored-session.ts';
  import { ownOf } from '../replay/library/store-session.ts';
  import { withLesson } from '../replay/library/lesson-title.ts';
  import { library } from '../replay/library/library.ts';
  import SessionCard from '../replay/viewer/SessionCard.svelte';
  import { NO_FILTER, filterSessions, type Filter } from '../replay/library/filter.ts';
  import FilterFields from '../replay/library/FilterFields.svelte';
  import { campaignTitle, sizeWords, titleOf } from '../replay/library/words.ts';
  import CampaignCard from '../replay/library/CampaignCard.svelte';
  import { campaignsIn, gamesIn, hasMistakes, idsOf, isNight, type Game } from '../replay/library/games.ts';
  import { wayBack } from '../replay/library/way-back.ts';
  import { awaitedGames } from '../replay/library/awaited-games.ts';
  import { fetchAwaited } from '../replay/library/fetch-game.ts';
  import Fold from '../ui/parts/Fold.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { addressOf } from '../platform/net/recent-places.ts';
  import { backWords } from '../ui/words/places.ts';
  import Icon from '../ui/parts/Icon.svelte';
  import ImportGames from './ImportGames.svelte';

  const protocols = playableProtocols();

  /** Null until they are loaded. */
  let cards = $state.raw<readonly SessionSummary[] | null>(null);
  let trouble = $state.raw(library.trouble());
  let filter = $state<Filter>({ ...NO_FILTER });
  let said = $state.raw<() => string>(() => '');
  let heading = $state<HTMLElement>();
  let importing = $state(location.pathname.startsWith(withBase('/judge')));

  /** A page of cards: hundreds at once would make every keystroke of a search slow. */
  const PAGE = 60;
  /** Few enough that the other games are within reach below them. */
  const CAMPAIGN_PAGE = 6;
  /** A list this short needs no search. */
  const FEW = 3;
  let shown = $state(PAGE);
  let campaignsShown = $state(CAMPAIGN_PAGE);

  const games = $derived(gamesIn(cards ?? []));
  const allCampaigns = $derived(campaignsIn(games));
  const entries = $derived(allCampaigns.length + games.filter((game) => !isNight(game)).length);
  const found = $derived(filterSessions(protocols, games, filter));
  const singles = $derived(found.filter((game) => !isNight(game)));
  /** A campaign is shown whole if any of its nights is found. */
  const campaigns = $derived.by(() => {
    const ids = new Set(found.map(({ night }) => night?.campaign));
    return [...ids].flatMap((id) => allCampaigns.find((campaign) => campaign.id === id) ?? []);
  });
  const mistaken = $derived(
    ownOf(cards ?? []).some((card) => hasMistakes(protocols, card) && protocolIn(protocols, card).outline.canRetry),
  );
  const back = $derived(wayBack(games));
  const size = $derived((cards ?? []).reduce((sum, { about }) => sum + (about?.size ?? 0), 0));

  async function load(): Promise<void> {
    cards = await Promise.all((await library.list()).map((card) => withLesson(protocols, library, card)));
    trouble = library.trouble();
  }
  void load().then(() => (importing ||= games.length === 0));
  if (awaitedGames().length > 0) void fetchAwaited(protocols).then(load, load);

  async function remove(doomed: readonly Game[], done: () => string): Promise<void> {
    const gone = await Promise.all(idsOf(doomed).map((id) => library.remove(id)));
    await load();
    said = gone.every(Boolean) ? done : m.library_not_deleted;
    await tick();
    // The button that was pressed is gone.
    heading?.focus();
  }

  const removeNamed = (doomed: readonly Game[], name: string): void =>
    void remove(doomed, () => m.library_deleted({ name }));
</script>

<!-- Another tab may have stored or deleted a session. -->
<svelte:window onfocus={() => void load()} />

<Page title={m.library_title()}>
  <div class="page-body stack-5">
    <header class="spread wrap-2">
      <h1 class="heading-6" tabindex="-1" bind:this={heading}>{m.library_title()}</h1>
      <p class="wrap-2">
        {#if back !== null}<a class="button primary" href={withBase(addressOf(back))}>{backWords(back)}</a>{/if}
        {#if mistaken}<a class="button" href={withBase('/retry')}>{m.retry_title()}</a>{/if}
        <a class="button" href={withBase('/board')}><Icon name="fork" />{m.empty_board_link()}</a>
      </p>
    </header>
    {#if trouble !== null}
      <p class="notice" role="alert">{trouble === 'full' ? m.library_full() : m.library_closed()}</p>
    {/if}
    {#if cards === null}
      <p class="quiet" role="status">{m.library_opening()}</p>
    {:else if games.length === 0}
      <div class="stack-3 readable large">
        <p>{m.library_empty()}</p>
        <p class="wrap-2">
          <a class="button primary" href={withBase('/')}>{m.library_play()}</a>
          <a class="button" href={withBase('/replay/story-crossing')}>{m.home_example()}</a>
        </p>
      </div>
    {/if}
    <ImportGames bind:open={importing} onstored={load} onsay={(words: () => string) => (said = words)} />
    {#if games.length > 0}
      {@const count = games.length}
      {#if entries > FEW || found.length < count}
        <Fold heading={m.library_search()} level={2}>
          <div class="stack-2">
            <FilterFields bind:filter cards={games} />
            <p class="small quiet" role="status">{m.library_found({ found: found.length, count })}</p>
          </div>
        </Fold>
      {/if}
      {#if found.length === 0}
        <p>{m.library_none_found()}</p>
        <p><button class="button" onclick={() => (filter = { ...NO_FILTER })}>{m.library_show_all()}</button></p>
      {/if}
      {#if campaigns.length > 0}
        <section class="stack-3" aria-labelledby="campaigns-heading">
          <h2 class="heading-5" id="campaigns-heading">{m.library_campaigns()}</h2>
          <ul class="stack-4">
            {#each campaigns.slice(0, campaignsShown) as campaign (campaign.id)}
              <CampaignCard {campaign} ondelete={() => removeNamed(campaign.nights, campaignTitle(campaign))} />
            {/each}
          </ul>
          {#if campaigns.length > campaignsShown}
            <p>
              <button class="button" onclick={() => (campaignsShown += 2 * CAMPAIGN_PAGE)}>
                {m.library_more_campaigns({ count: campaigns.length - campaignsShown })}
              </button>
            </p>
          {/if}
        </section>
      {/if}
      {#if singles.length > 0}
        <section class="stack-3" aria-labelledby="singles-heading">
          <h2 class="heading-5" id="singles-heading">{m.library_singles()}</h2>
          <ul class="stack-4">
            {#each singles.slice(0, shown) as card (card.id)}
              <SessionCard {card} ondelete={() => removeNamed([card], titleOf(protocols, card))} />
            {/each}
          </ul>
          {#if singles.length > shown}
            <p>
              <button class="button" onclick={() => (shown += PAGE)}>
                {m.keep_more({ count: singles.length - shown })}
              </button>
            </p>
          {/if}
        </section>
      {/if}
      <div class="spread wrap-2">
        <p class="small quiet">{m.library_count({ count, size: sizeWords(size) })}</p>
        <SureButton
          deletes
          sure={m.library_delete_all_sure({ count })}
          onsure={() => void remove(games, m.library_deleted_all)}
        >
          {m.library_delete_all()}
        </SureButton>
      </div>
    {/if}
    <p class="hidden" role="status">{said()}</p>
  </div>
</Page>

<style>
  ul {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 24rem), 1fr));
  }
  .notice {
    padding: var(--s-3) var(--s-4);
    background: var(--away-soft);
    border-left: 4px solid var(--away);
  }
</style>
