<script lang="ts">
  import type { Seat } from '../../shared/engine/game/seats.ts';
  import { perspectiveOf } from '../../shared/engine/replay/perspective.ts';
  import { findWhole } from '../replay/library/whole-game.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import FlawNote from '../replay/judge/FlawNote.svelte';
  import { withLesson } from '../replay/library/lesson-title.ts';
  import { library } from '../replay/library/library.ts';
  import { titleOf } from '../replay/library/words.ts';
  import { route } from '../platform/browser/navigation.ts';
  import ReplayNote from '../replay/viewer/ReplayNote.svelte';
  import { settingOf, openSession, type Session } from '../replay/viewer/open-session.ts';
  import { namesOn } from '../replay/library/stored-names.ts';
  import { wayBackFromReplay } from '../replay/library/way-back.ts';
  import ShareButton from '../replay/library/ShareButton.svelte';
  import WithViewer from '../ui/parts/WithViewer.svelte';
  import { playableProtocols } from '../protocol.ts';
  import Later from '../ui/parts/Later.svelte';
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

  async function open(wanted: string) {
    const kept = await findWhole(protocols, wanted);
    if (kept === null) return null;
    const [card, opened] = await Promise.all([
      withLesson(protocols, library, kept.card),
      openSession(protocols, kept.body),
    ]);
    if (kept.insteadOf !== undefined && opened.ok) readdress(wanted, card.id, opened.session, kept.insteadOf);
    return { card, body: kept.body, opened, lack: kept.lack };
  }

  /** Replaces an own log's address with the record's. There, `at` counts everybody's events instead of one seat's. */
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
      <Later part={() => import('../replay/viewer/UnknownSession.svelte')}>
        {#snippet children(UnknownSession)}<UnknownSession />{/snippet}
      </Later>
    </ReplayNote>
  {:else if result.opened.ok}
    {@const { session } = result.opened}
    {#key result}
      <WithViewer of={settingOf(session)}>
        <OpenSession
          id={result.card.id}
          name={titleOf(protocols, result.card)}
          {session}
          names={namesOn(result.card)}
          back={wayBackFromReplay(result.card)}
          note={result.lack && LACK_WORDS[result.lack]()}
          inClass={result.card.origin === 'class'}
        >
          {#snippet beside(fort)}
            <ShareButton card={result.card} {fort} />
            <DownloadButton stored={result} {session} {fort} />
          {/snippet}
        </OpenSession>
      </WithViewer>
    {/key}
  {:else}
    <ReplayNote title={m.replay_title()}>
      <div class="stack-2" role="alert"><FlawNote flaw={result.opened.flaw} /></div>
    </ReplayNote>
  {/if}
{:catch}
  <ReplayNote title={m.replay_title()}><p role="alert">{m.replay_failed()}</p></ReplayNote>
{/await}
