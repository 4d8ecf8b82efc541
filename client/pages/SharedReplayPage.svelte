<script lang="ts">
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import { refusalWords } from '../ui/words/refusals.ts';
  import { openReplayLink } from '../platform/net/replay-links.ts';
  import { hashWithLines } from '../replay/viewer/address.ts';
  import ReplayNote from '../replay/viewer/ReplayNote.svelte';
  import { openSession } from '../replay/viewer/open-session.ts';
  import { deadlineWords } from '../ui/words/dates.ts';
  import { playableProtocols } from '../protocol.ts';
  import OpenSession from './OpenSession.svelte';
  const ADVICE: Partial<Record<string, () => string>> = {
    'bad-link': m.shared_advice_bad,
    'link-expired': m.shared_advice_expired,
    'session-gone': m.shared_advice_gone,
    'game-on': m.shared_advice_on,
  };

  const protocols = playableProtocols();

  /** A shared replay. The URL fragment (after the #) holds the data needed to open it, and after a ~ any side lines. */
  let found = $state.raw(open());

  async function open() {
    const reply = await openReplayLink(hashWithLines(location.hash, '').slice(1));
    if (!reply.ok) return { reply };
    const own = 'log' in reply;
    const opened = await openSession(
      protocols,
      own ? { kind: 'own', log: reply.log, verdict: null } : { kind: 'record', text: reply.text },
    );
    if (!opened.ok) throw new Error(opened.flaw.code);
    const name = own
      ? m.shared_view({ who: opened.session.protocol.words.cast.label(reply.log.seat) })
      : m.shared_title();
    return { name, session: opened.session, until: reply.until };
  }

  function again(): void {
    found = open();
  }
</script>

<!-- The user may open another link in the same tab. -->
<svelte:window onhashchange={again} />

{#await found}
  <ReplayNote title={m.shared_title()}><p role="status">{m.replay_opening()}</p></ReplayNote>
{:then result}
  {#if result.reply === undefined}
    {#key result}
      <OpenSession id={null} name={result.name} session={result.session}>
        {#snippet beside()}
          <p class="small quiet">
            {m.shared_until({ time: deadlineWords(result.until) })}
          </p>
        {/snippet}
      </OpenSession>
    {/key}
  {:else}
    {const advice = $derived(ADVICE[result.reply.code])}
    {const canRetry = $derived(advice === undefined || result.reply.code === 'game-on')}
    <ReplayNote title={m.shared_title()}>
      <div class="stack-2" role="alert">
        <p><b>{refusalWords(result.reply)}</b></p>
        {#if advice !== undefined}<p>{advice()}</p>{/if}
      </div>
      <p class="wrap-2">
        {#if canRetry}<button class="button primary" onclick={again}>{m.share_again()}</button>{/if}
        <a class={['button', { primary: !canRetry }]} href={withBase('/replay')}>{m.replay_to_library()}</a>
      </p>
    </ReplayNote>
  {/if}
{:catch}
  <ReplayNote title={m.shared_title()}><p role="alert">{m.replay_failed()}</p></ReplayNote>
{/await}
