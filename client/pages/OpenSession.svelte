<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { BlockedMove } from '#shared/class/marks/games/blocked-moves.ts';
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import Page from '../ui/parts/Page.svelte';
  import { goBack, pushReplayAddress, replayOrigin } from '../platform/browser/navigation.ts';
  import { visitAt } from '../accounts/recent-visits.ts';
  import type { Names } from '../ui/words/named-cast.ts';
  import { backLinkWords } from '../ui/words/back-link.ts';
  import Soon from '../ui/parts/Soon.svelte';
  import { replayTargetIn, searchWith, withoutTarget } from '../replay/viewer/address.ts';
  import ByFort from '../replay/viewer/ByFort.svelte';
  import { fortNames, fortEventOf, withFortName } from '../replay/viewer/forts.ts';
  import { type Session, settingOf } from '../replay/viewer/open-session.ts';
  import { puzzleIdOfGame } from '../replay/viewer/plan-game.ts';
  import SessionReplay from './SessionReplay.svelte';
  import WithViewer from '../ui/parts/WithViewer.svelte';

  interface Props {
    /** The session's id in the library. Null if it is not stored there. */
    id: string | null;
    session: Session;
    name: string;
    names?: Names;
    blocked?: readonly BlockedMove[] | undefined;
    /** The game was played in a class, which decides what comes next. */
    inClass?: boolean;
    note?: string | undefined;
    share?: Snippet<[fort: number | null]>;
    beside?: Snippet<[fort: number | null]>;
  }
  /** One session on its own page. The URL stores which of a night's forts is open. */
  let { id, session, name, names = new Map(), blocked = [], inClass = false, note, share, beside }: Props = $props();

  const origin = replayOrigin();
  const backWords = $derived.by(() => {
    const position = origin && visitAt(origin.address);
    if (position !== null) return backLinkWords(position);
    return origin?.address === '/replay' ? m.back_to_library() : m.back_to_page();
  });
  /** After a puzzle, or if the reader came from the game's ending, `SessionReplay` shows the button that leads back. */
  const hasOwnExit = $derived.by(() => {
    const { outline, road } = session.protocol;
    if (session.kind === 'record' && puzzleIdOfGame(outline, session.record.header) !== undefined) return true;
    return road === undefined && new URLSearchParams(location.search).has('tour');
  });

  let fort = $state<number | null>(null);
  const fortName = $derived(fort === null ? undefined : fortNames(session)[fort - 1]);
  const title = $derived(fortName === undefined ? withFortName(name, session) : m.fort_title({ fort: fortName, name }));

  const addressWith = (search: string): string => `${location.pathname}${search}${location.hash}`;

  const { pathname } = location;
  obey();

  /** A link to one of a night's events leads to that event's fort. */
  function obey(): void {
    // After Back, this page is still on screen for a moment, under another page's address.
    if (session.protocol.road === undefined || location.pathname !== pathname) return;
    const asked = new URLSearchParams(location.search).get('fort');
    const { seq, as } = replayTargetIn(location.search, session);
    const position = asked === null ? fortEventOf(session, seq) : null;
    if (position !== null)
      history.replaceState(
        history.state,
        '',
        addressWith(searchWith(`?fort=${position.fort}`, { seq: position.seq, as })),
      );
    fort = asked === null ? (position?.fort ?? null) : Number(asked) || 0;
  }

  function select(to: number | null): void {
    // Side lines belong to one fort.
    const url = withoutTarget(location.href);
    url.search = to === null ? '' : `?fort=${to}`;
    pushReplayAddress(url);
    fort = to;
  }

  /** Goes back in the history instead of following the link, so that the page keeps its search. */
  function leave(event: MouseEvent): void {
    event.preventDefault();
    event.stopPropagation();
    void goBack(replayOrigin()?.steps);
  }
</script>

<svelte:window onpopstate={obey} />

{#snippet sharing()}{@render share?.(fort)}{/snippet}
{#snippet menu()}{@render beside?.(fort)}{/snippet}
{#snippet actions()}{@render sharing()}{@render menu()}{/snippet}

<Page title={m.replay_page({ name: title })} footer={false}>
  {#snippet bar()}
    {#if origin !== null && !hasOwnExit}
      <a class="button plain back" href={withBase(origin.address)} aria-label={backWords} onclick={leave}>
        ←<span>{backWords}</span>
      </a>
    {/if}
    <p class={['name', { quiet: name === '' }]}>
      <b class="one-line" data-cuts><bdi>{title}</bdi></b>
      {#if session.kind === 'own' || session.index.events.length > 0}<span class="quiet">{m.replay_title()}</span>{/if}
    </p>
  {/snippet}
  <Soon>
    <h1 class="hidden">{m.replay_page({ name: title })}</h1>
    {#if note !== undefined}<p class="callout" role="note">{note}</p>{/if}
    <WithViewer of={settingOf(session)}>
      <ByFort {session} {fort} {names} {actions} onselect={select}>
        {#snippet children(game)}
          <SessionReplay
            {id}
            session={game}
            name={title}
            {names}
            blocked={blocked.filter(({ instance = null }) => instance === fort)}
            {inClass}
            share={sharing}
            beside={menu}
          />
        {/snippet}
      </ByFort>
    </WithViewer>
  </Soon>
</Page>

<style>
  .back {
    flex: none;
  }
  @media not all and (min-width: 62rem) {
    .back {
      width: var(--touch);
      padding: 0;
    }
    .back span,
    .name span {
      display: none;
    }
  }
  .name {
    display: flex;
    flex-shrink: 1000;
    gap: var(--s-1);
    min-width: 0;
    white-space: nowrap;
  }
</style>
