<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
  import { findFullestGame } from '../replay/library/whole-game.ts';
  import { m } from '#messages';
  import FlawNote from '../replay/judge/FlawNote.svelte';
  import { refreshedCard } from '../replay/library/class-copies.ts';
  import { withLessonTitle } from '../replay/library/lesson-title.ts';
  import { library } from '../replay/library/library.ts';
  import { sessionTitle } from '../replay/library/words.ts';
  import { openGameCopy } from '../platform/browser/game-copy.ts';
  import { route } from '../platform/browser/navigation.ts';
  import ReplayNote from '../replay/viewer/ReplayNote.svelte';
  import { openSession, type Session } from '../replay/viewer/open-session.ts';
  import { playerNamesOf, readerSeatOf } from '../replay/library/stored-names.ts';
  import { sessionOf } from '../replay/library/session-summary.ts';
  import { dashboardCredential } from '../replay/library/way-back.ts';
  import type { SessionSummary } from '../replay/library/stored-session.ts';
  import { occasionOf, provideOccasion } from '../replay/viewer/occasion.ts';
  import ShareButton from '../replay/library/share/ShareButton.svelte';
  import { provideOwnSeat } from '../ui/parts/cast.ts';
  import { playableProtocols } from '../protocol.ts';
  import { withBase } from '../platform/browser/base.ts';
  import OpenSession from './OpenSession.svelte';
  import DownloadButton from '../replay/viewer/DownloadButton.svelte';

  const LACK_WORDS = {
    withheld: m.library_lack_withheld,
    unreachable: m.library_lack_unreachable,
    gone: m.library_lack_gone,
  };

  const protocols = playableProtocols();
  const id = $derived(route.params.id ?? '');
  const found = $derived(open(id));
  let shown = $state.raw<SessionSummary | null>(null);
  provideOwnSeat(() => shown && readerSeatOf(shown));
  provideOccasion(() => occasionOf(shown));

  async function open(wanted: string) {
    const kept = await findFullestGame(protocols, wanted);
    if (kept === null) return openGameCopy() ? new Promise<never>(() => undefined) : null;
    const credential = dashboardCredential(kept.card);
    const [card, opened, team] = await Promise.all([
      withLessonTitle(protocols, library, kept.card).then((titled) =>
        kept.isFetched ? titled : refreshedCard(titled),
      ),
      openSession(protocols, kept.body),
      credential &&
        import('../class/meetings/games/team-replay.ts').then(({ fetchTeamReplay }) =>
          fetchTeamReplay(credential, sessionOf(kept.card)),
        ),
    ]);
    if (card === null) return null;
    if (kept.insteadOf !== undefined && opened.ok) readdress(wanted, card.id, opened.session, kept.insteadOf);
    shown = card;
    const game = { card, body: kept.body, opened, id: kept.isFetched ? null : card.id };
    // The dashboard may be hiding names, so don't fall back on the names that a player left in this browser.
    if (team === 'unreachable') return { ...game, team: null, names: playerNamesOf({}), note: m.library_lack_names };
    return { ...game, team, names: team?.names ?? playerNamesOf(card), note: kept.lack && LACK_WORDS[kept.lack] };
  }

  /** Changes the URL from one seat's log to the full record, and converts `at` to count everybody's events. */
  function readdress(own: string, whole: string, session: Session, seat: Seat): void {
    // The reader may have left while the record was fetched.
    if (session.kind !== 'record' || !location.pathname.endsWith(`/${own}`)) return;
    const url = new URL(whole + location.search + location.hash, location.href);
    const query = url.searchParams;
    const at = query.has('fort') ? 0 : Number(query.get('at'));
    if (at > 0) query.set('at', String(perspectiveOf(session.index, seat).seqs.slice(0, at).at(-1) ?? 0));
    else query.delete('at');
    history.replaceState(history.state, '', url);
  }
</script>

{#await found}
  <ReplayNote title={m.replay_title()}><p role="status">{m.replay_opening()}</p></ReplayNote>
{:then result}
  {#if result === null}
    <ReplayNote title={m.replay_title()}>
      <p role="alert">{m.replay_unknown()}</p>
      <p>{m.replay_unknown_words()}</p>
      <p class="wrap-2">
        <a class="button primary" href={withBase('/replay')}>{m.replay_to_library()}</a>
      </p>
    </ReplayNote>
  {:else if result.opened.ok}
    {const { session } = $derived(result.opened)}
    {#key result}
      <OpenSession
        id={result.id}
        name={sessionTitle(protocols, result.card)}
        {session}
        names={result.names}
        blocked={result.team?.blocked}
        note={result.note?.()}
        inClass={result.card.origin === 'class'}
      >
        {#snippet share(fort)}<ShareButton card={result.card} {fort} />{/snippet}
        {#snippet beside(fort)}
          <DownloadButton stored={result} {session} {fort} />
        {/snippet}
      </OpenSession>
    {/key}
  {:else}
    <ReplayNote title={m.replay_title()}>
      <div class="stack-2" role="alert"><FlawNote flaw={result.opened.flaw} /></div>
    </ReplayNote>
  {/if}
{:catch}
  <ReplayNote title={m.replay_title()}><p role="alert">{m.replay_failed()}</p></ReplayNote>
{/await}
