<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import Soon from '../parts/Soon.svelte';
  import FlawNote from '../judge/FlawNote.svelte';
  import { withLesson } from '../library/lesson-title.ts';
  import { downloadSession, library } from '../library/library.ts';
  import { titleOf } from '../library/words.ts';
  import { route } from '../browser/navigation.ts';
  import ReplayNote from '../replay/ReplayNote.svelte';
  import { openBody } from '../replay/open-session.ts';
  import { namesOn } from '../library/stored-names.ts';
  import { wayBackFromReplay } from '../library/way-back.ts';
  import Icon from '../parts/Icon.svelte';
  import ShareButton from '../library/ShareButton.svelte';

  const id = $derived(route.params.id ?? '');
  const found = $derived(open(id));

  async function open(wanted: string) {
    const kept = await library.find(wanted);
    if (kept === null) return null;
    // The page's own code comes at the same time as the protocol's.
    const [card, opened] = await Promise.all([
      withLesson(library, kept.card),
      openBody(kept.body),
      import('./OpenSession.svelte'),
    ]);
    return { card, body: kept.body, opened };
  }
</script>

{#await found}
  <ReplayNote title={m.replay_title()}><p role="status">{m.replay_opening()}</p></ReplayNote>
{:then result}
  {#if result === null}
    <ReplayNote title={m.replay_title()}>
      <Later part={() => import('../replay/UnknownSession.svelte')}>
        {#snippet children(UnknownSession)}<UnknownSession />{/snippet}
      </Later>
    </ReplayNote>
  {:else if result.opened.ok}
    {@const { session } = result.opened}
    {#key result}
      <Soon>
        <Later part={() => import('./OpenSession.svelte')}>
          {#snippet children(OpenSession)}
            <OpenSession
              id={result.card.id}
              name={titleOf(result.card)}
              {session}
              names={namesOn(result.card)}
              back={wayBackFromReplay(result.card)}
              inClass={result.card.origin === 'class'}
            >
              {#snippet beside()}
                <ShareButton card={result.card} />
                <button class="button" onclick={() => downloadSession(result)}>
                  <Icon name="save" />{m.library_save()}
                </button>
              {/snippet}
            </OpenSession>
          {/snippet}
        </Later>
      </Soon>
    {/key}
  {:else}
    <ReplayNote title={m.replay_title()}>
      <div class="stack-2" role="alert"><FlawNote flaw={result.opened.flaw} /></div>
    </ReplayNote>
  {/if}
{:catch}
  <ReplayNote title={m.replay_title()}><p role="alert">{m.replay_failed()}</p></ReplayNote>
{/await}
