<script lang="ts">
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import { playableProtocols } from '../protocol.ts';
  import ReplayNote from '../replay/viewer/ReplayNote.svelte';
  import LinkedGame from './LinkedGame.svelte';
  import { armyCountInQuery, openLinkedGame, refusalText } from './board/open-link.ts';

  /** Shows the game in the URL fragment, or else an empty board. */
  const protocols = playableProtocols();

  let armies = armyCountInQuery(location.search);
  let opening = $state.raw(openLinkedGame(protocols, location));

  function reopen(): void {
    armies = armyCountInQuery(location.search);
    opening = openLinkedGame(protocols, location);
  }

  /** The browser's Back button returns to the board as it was. */
  function start(count: number): void {
    history.pushState(history.state, '', `${location.pathname}?armies=${count}`);
    reopen();
  }
</script>

<svelte:window onhashchange={reopen} onpopstate={() => armies !== armyCountInQuery(location.search) && reopen()} />

{#snippet refusal(text: string)}
  <ReplayNote title={m.analysis_board_title()}>
    <p role="alert">{text}</p>
    <p><a class="button primary" href={withBase('/replay')}>{m.replay_to_library()}</a></p>
  </ReplayNote>
{/snippet}

{#await opening}
  <ReplayNote title={m.analysis_board_title()}><p role="status">{m.replay_opening()}</p></ReplayNote>
{:then opened}
  {#if opened.ok}
    {#key opened}
      <!-- The record's reader doesn't check the fields that only a replay uses. -->
      <svelte:boundary>
        <LinkedGame session={opened.session} onstart={start} />
        {#snippet failed()}{@render refusal(m.lasting_damaged())}{/snippet}
      </svelte:boundary>
    {/key}
  {:else}
    {@render refusal(refusalText(opened))}
  {/if}
{:catch}
  {@render refusal(m.replay_failed())}
{/await}
