<script lang="ts">
  import { BASE_PATH, withBase } from '../platform/browser/base.ts';
  import { shortcuts } from '../platform/browser/shortcuts.ts';
  import { m } from '#messages';
  import { playableProtocols } from '../protocol.ts';
  import ByFort from '../replay/viewer/ByFort.svelte';
  import EmbeddedGame from '../replay/viewer/EmbeddedGame.svelte';
  import { ReplayedGame } from '../replay/viewer/game.svelte.ts';
  import { settingOf } from '../replay/viewer/open-session.ts';
  import WithViewer from '../ui/parts/WithViewer.svelte';
  import { openLinkedSelection, refusalText } from './board/open-link.ts';

  /** Shows the game of a permanent link, read-only. Inside a frame, a server shows only this page, whatever the address. */
  const protocols = playableProtocols();
  const path = location.pathname.slice(BASE_PATH.length);

  let opening = $state.raw(openLinkedSelection(protocols, location));
  let fort = $state<number | null>(null);
  let game = $state<EmbeddedGame>();
  let isBlocked = $state(false);

  function reopen(): void {
    opening = openLinkedSelection(protocols, location);
    fort = null;
  }

  function boardAt(search: string): string {
    return path.replace(/^\/embed/i, '/board') + search + location.hash;
  }

  /** Opens the link by script to detect failure, because a sandboxed frame would block a plain link silently. */
  function openTab(event: MouseEvent & { currentTarget: HTMLAnchorElement }): void {
    event.preventDefault();
    isBlocked = window.open(event.currentTarget.href) === null;
  }
</script>

<svelte:head>
  <title>{m.embed_title()}</title>
</svelte:head>
<svelte:window onhashchange={reopen} />

{#snippet refusal(text: string)}<p class="waiting-note" role="alert">{text}</p>{/snippet}
{#snippet exit(search: string)}
  <a class="button" href={withBase(boardAt(search))} target="_blank" onclick={openTab}>
    {m.embed_open()}
  </a>
{/snippet}

<main class="no-outline" {@attach shortcuts((event) => game?.press(event))}>
  <h1 class="hidden">{m.embed_title()}</h1>
  {#if isBlocked}<p class="small pad-4" role="alert">{m.embed_blocked()}</p>{/if}
  {#if /^\/embed\b/i.test(path)}
    {#await opening}
      <p class="waiting-note" role="status">{m.replay_opening()}</p>
    {:then opened}
      {#if opened.ok}
        {#key opened}
          <svelte:boundary>
            <WithViewer of={settingOf(opened.session)}>
              <ByFort session={opened.session} {fort} names={new Map()} onselect={(to: number | null) => (fort = to)}>
                {#snippet actions()}{@render exit('')}{/snippet}
                {#snippet children(session)}
                  <EmbeddedGame
                    bind:this={game}
                    first={opened.game ?? new ReplayedGame(session)}
                    lines={opened.lines}
                    search={fort === null ? location.search : `?fort=${fort}`}
                    {exit}
                  />
                {/snippet}
              </ByFort>
            </WithViewer>
            {#snippet failed()}{@render refusal(m.lasting_damaged())}{/snippet}
          </svelte:boundary>
        {/key}
      {:else}
        {@render refusal(refusalText(opened))}
      {/if}
    {:catch}
      {@render refusal(m.replay_failed())}
    {/await}
  {:else}
    {@render refusal(m.embed_refused())}
    <p class="waiting-note">
      <a class="button primary" href={withBase(path + location.search + location.hash)} target="_blank">
        {m.embed_new_tab()}
      </a>
    </p>
  {/if}
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    height: 100dvh;
    min-height: 22rem;
  }
</style>
