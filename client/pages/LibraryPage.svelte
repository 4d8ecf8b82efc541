<script lang="ts">
  import { tick } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import SureButton from '../ui/parts/SureButton.svelte';
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import Page from '../ui/parts/Page.svelte';
  import { deleteGames } from '../replay/library/delete-games.ts';
  import { library } from '../replay/library/library.ts';
  import SessionCard from '../replay/viewer/SessionCard.svelte';
  import { refreshClassCopies } from '../replay/library/class-copies.ts';
  import { listClassGames } from '../replay/library/class-games.ts';
  import {
    hasMistakes,
    idsOf,
    groupGames,
    mergeClassGames,
    type GameGroup,
    type PastGame,
  } from '../replay/library/games.ts';
  import { gameGroupTitle, searchGames, campaignStars, storedGames } from '../replay/library/past-games.ts';
  import { returnTargetOf } from '../replay/library/way-back.ts';
  import { awaitedGames } from '../replay/library/awaited-games.ts';
  import { fetchAwaited } from '../replay/library/fetch-game.ts';
  import { examples } from '../replay/judge/examples.ts';
  import Fold from '../ui/parts/Fold.svelte';
  import TextField from '../ui/parts/TextField.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { visitPath } from '../accounts/recent-visits.ts';
  import { backLinkWords } from '../ui/words/back-link.ts';
  import ImportGames from './ImportGames.svelte';
  import { hidden } from '../class/base/hidden.svelte.ts';
  import FileButton from '../class/base/parts/FileButton.svelte';
  import { recapPath } from '../class/base/recap-path.ts';
  import { recallOwnClass } from '../accounts/instructor-credentials.ts';

  const protocols = playableProtocols();

  /** How many games each group shows at first: enough for a set of battles or a campaign. */
  const FIRST = 5;
  /** How many more games each press adds. Thousands of cards at once would freeze the page. */
  const MORE = 200;
  /** A list this short needs no search. */
  const FEW = 8;

  /** Both are null until they are loaded. */
  let stored = $state.raw<readonly PastGame[] | null>(null);
  let ofClasses = $state.raw<Awaited<ReturnType<typeof listClassGames>> | null>(null);
  let trouble = $state.raw(library.trouble());
  /** The page's history entry keeps the search, so that Back returns to it. */
  let text = $state((history.state as { readonly search?: string } | null)?.search ?? '');
  /** Which of a class's games to fetch details for: only the latest, until the reader searches. */
  let describe: 'latest' | 'all' = 'latest';
  let isSearching = $state(false);
  let said = $state.raw<() => string>(() => '');
  let heading = $state<HTMLElement>();
  let importer = $state<{ take: (files: readonly File[]) => Promise<void> }>();
  /** How many games each group shows, if more than `FIRST`. */
  const shown = $state<Record<string, number>>({});
  const empty = new SvelteSet<string>();

  const own = $derived((stored ?? []).filter(({ hasMove }) => hasMove !== false));
  const games = $derived(mergeClassGames(own, ofClasses?.games.filter(({ id }) => !empty.has(id)) ?? []));
  const occasions = $derived(
    [...groupGames(games)]
      .map(([key, all]) => ({ key, all, found: searchGames(protocols, all, text) }))
      .filter(({ found }) => found.length > 0),
  );
  const isLoading = $derived(stored === null || (ofClasses === null && games.length === 0));
  const mistaken = $derived(
    own.some((card) => hasMistakes(protocols, card) && protocolIn(protocols, card).outline.canRetry),
  );
  const back = $derived(returnTargetOf(games));

  /** Only the teaching team can replay a whole meeting. */
  function recapOf([{ listed }]: GameGroup): string | null {
    if (listed?.meeting === undefined || recallOwnClass(listed.code) === null) return null;
    return recapPath(listed.code, { meeting: listed.meeting, section: listed.section ?? null });
  }

  async function load(): Promise<void> {
    stored = await storedGames(protocols);
    trouble = library.trouble();
  }
  async function loadClasses(): Promise<void> {
    const asked = describe;
    const list = await listClassGames(protocols, asked, !hidden.names);
    if (asked === describe) {
      ofClasses = list;
      isSearching = false;
    }
  }
  async function refreshStored(): Promise<void> {
    const before = stored ?? [];
    await load();
    await refreshClassCopies();
    await load();
    // The classes' lists may still have a game that has been deleted.
    if ((stored ?? []).length < before.length) await loadClasses();
  }
  void refreshStored();
  void loadClasses();
  if (awaitedGames().length > 0) void fetchAwaited(protocols).then(refreshStored, refreshStored);

  $effect(() => {
    history.replaceState({ ...history.state, search: text }, '');
    if (text === '' || describe === 'all' || !ofClasses?.games.some(({ listed }) => !listed?.students)) return;
    describe = 'all';
    isSearching = true;
    void loadClasses();
  });

  async function focusOn(id: string | undefined): Promise<void> {
    await tick();
    (document.getElementById(`game-${id}`) ?? heading)?.focus();
  }

  /** Expands the groups until the imported games are visible. A game that was already stored may be anywhere in the list. */
  async function reveal(ids: readonly string[]): Promise<void> {
    text = '';
    await load();
    for (const { key, all } of occasions)
      shown[key] = Math.max(shown[key] ?? FIRST, all.findLastIndex(({ id }) => ids.includes(id)) + 1);
    await focusOn(ids[0]);
  }

  async function remove(doomed: readonly PastGame[], done: () => string): Promise<void> {
    const areGone = await deleteGames(idsOf(doomed));
    await load();
    said = areGone ? done : m.library_not_deleted;
    await tick();
    // The button that was pressed is gone.
    heading?.focus({ preventScroll: true });
  }
</script>

<!-- Another tab may have stored or deleted a session. -->
<svelte:window onfocus={() => void refreshStored()} ononline={() => void loadClasses()} />

<Page title={m.library_title()}>
  <div class="page-body medium stack-5">
    <header class="spread wrap-2">
      <h1 class="heading-6" tabindex="-1" bind:this={heading}>{m.library_title()}</h1>
      <p class="wrap-2">
        {#if back !== null}
          <a class="button primary" href={withBase(visitPath(back))}>
            {backLinkWords(back)}
          </a>
        {/if}
        {#if mistaken}<a class="button" href={withBase('/retry')}>{m.retry_title()}</a>{/if}
        <FileButton multiple label={m.library_add()} onfile={(...files) => importer?.take(files)} />
        <a class="button" href={withBase('/board')}>{m.empty_board_link()}</a>
      </p>
    </header>
    {#if trouble !== null}
      <p class="callout" role="alert">{trouble === 'full' ? m.library_full() : m.library_closed()}</p>
    {/if}
    {#if ofClasses?.isPartial}
      <p class="callout spread wrap-2" role="status">
        {m.library_classes_away()}
        <button class="button" onclick={loadClasses}>{m.keep_again()}</button>
      </p>
    {/if}
    <ImportGames bind:this={importer} onstored={(ids: readonly string[]) => void reveal(ids)} />
    {#if isLoading}
      <p class="quiet" role="status">{m.library_opening()}</p>
    {:else}
      {#if games.length > FEW || text !== '' || ofClasses?.games.length}
        <TextField id="search" type="search" label={m.library_search()} bind:value={text} />
      {/if}
      {#if isSearching}<p class="quiet" role="status">{m.library_searching()}</p>{/if}
      {#each occasions as { key, all, found } (key)}
        {const stars = $derived(campaignStars(all))}
        {const recap = $derived(recapOf(all))}
        {const count = $derived(shown[key] ?? FIRST)}
        <section class="stack-2">
          <header class="spread wrap-2">
            <h2 class="heading-4 breaks">{gameGroupTitle(all)}</h2>
            {#if stars}<b role="img" aria-label={m.library_stars(stars)}>★&nbsp;{stars.stars}/{stars.most}</b>{/if}
            {#if recap !== null}<a class="button" href={withBase(recap)}>{m.recap_open()}</a>{/if}
          </header>
          <ul class="stack-2">
            {#each found.slice(0, count) as card (card.id)}
              {const ondelete = $derived((name: string) => void remove([card], () => m.library_deleted({ name })))}
              <!-- A game that its class lists would stay in the list, so only the dashboard deletes it. -->
              <SessionCard {card} ondelete={card.listed ? undefined : ondelete} onempty={() => empty.add(card.id)} />
            {/each}
          </ul>
          {#if found.length > count}
            <p>
              <button
                class="button plain"
                onclick={() => {
                  shown[key] = count + MORE;
                  void focusOn(found[count]?.id);
                }}
              >
                {m.keep_more({ count: found.length - count })}
              </button>
            </p>
          {/if}
        </section>
      {:else}
        {#if games.length > 0}
          {#if !isSearching}<p role="status">{m.library_none_found()}</p>{/if}
        {:else}
          <p class="large">{m.library_empty()}</p>
          <p><a class="button primary" href={withBase('/')}>{m.library_play()}</a></p>
        {/if}
      {/each}
      <Fold heading={m.examples_heading()} level={2} open={games.length === 0}>
        <p class="wrap-0-3">
          {#each examples as { name, title } (name)}
            <a class="button plain" href={withBase(`/replay/${name}`)}>{title()}</a>
          {/each}
        </p>
      </Fold>
      <div class="spread wrap-2">
        <p class="small quiet">{m.library_privacy()}</p>
        {#if own.length > 0}
          <SureButton
            deletes
            sure={m.library_delete_all_sure({ count: own.length })}
            onsure={() => void remove(stored ?? [], m.library_deleted_all)}
          >
            {m.library_delete_all()}
          </SureButton>
        {/if}
      </div>
    {/if}
    <p class="hidden" role="status">{said()}</p>
  </div>
</Page>
