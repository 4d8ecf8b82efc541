<script module lang="ts">
  /** Keeps the typed code while the user visits other pages. */
  let typed = '';
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { m } from '#messages';
  import CourseStart from '../learning/course/CourseStart.svelte';
  import Valley from './home/Valley.svelte';
  import { recallName } from '../platform/net/credentials.ts';
  import { playableProtocols } from '../protocol.ts';
  import { refusalWords } from '../ui/words/refusals.ts';
  import type { Reply } from '../platform/net/response.ts';
  import { openRoom } from '../platform/net/open-room.ts';
  import { HAS_SERVER, HAS_SIGN_IN, withBase } from '../platform/browser/base.ts';
  import NeedsServer from '../ui/parts/NeedsServer.svelte';
  import Page from '../ui/parts/Page.svelte';
  import { startSoloWorker } from '../platform/net/solo-worker-socket.ts';
  import { goToRoom, preloadRoomPage } from '../platform/browser/navigation.ts';
  import BackLinks from './home/BackLinks.svelte';
  import JoinForm from './home/JoinForm.svelte';
  import { recallAccount } from '../accounts/campus-account.ts';
  import OpenClass from '../class/whole/dashboard/OpenClass.svelte';
  import Story from './home/Story.svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { friendsSettings } from '#shared/engine/room/battle.ts';
  import { campaignSettings } from '#shared/engine/room/campaign.ts';
  import type { RoomSettings } from '#shared/engine/room/settings.ts';
  import { normalizeCode } from '#shared/engine/room/typed-text.ts';
  import TextField from '../ui/parts/TextField.svelte';
  import { campaignOutline } from '#shared/engine/game/outline.ts';

  /** On a phone the messengers are too small to be worth animating. */
  const wide = new MediaQuery('min-width: 62rem', true);

  const offered = playableProtocols();
  const account = HAS_SIGN_IN ? recallAccount() : null;

  /** The march's seed (its road) from a friend's link, or null. It is read directly, because prerendering has no router. */
  const linked = new URLSearchParams(location.search).get('road');
  const road = normalizeCode(linked ?? '');
  const isRoad = $derived(
    offered.some(({ outline }) => {
      const pattern = outline.settings?.['road']?.is;
      return pattern instanceof RegExp && pattern.test(road);
    }),
  );

  function settings(): RoomSettings {
    const { outline } = protocolIn(offered, {});
    return isRoad
      ? campaignSettings(campaignOutline(offered, outline), undefined, 1, { road })
      : friendsSettings(outline);
  }

  let name = $state(recallName());
  let code = $state(typed);
  $effect(() => {
    typed = code;
  });
  /** Create room was pressed without a name, so its form asks for one. */
  let asksName = $state(false);
  let nameMissing = $state(false);
  let opening = $state(false);
  let failure = $state.raw<Exclude<Reply<'open'>, { ok: true }> | null>(null);

  async function go(open: () => Promise<Reply<'open'>>): Promise<void> {
    if (opening) return;
    opening = true;
    failure = null;
    preloadRoomPage();
    const reply = await open();
    opening = false;
    if (reply.ok) await goToRoom(reply.code);
    else failure = reply;
  }

  const play = (): Promise<void> =>
    go(() => startSoloWorker().then(() => openRoom(name.trim() || m.home_player(), settings(), 'browser')));

  async function open(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    nameMissing = asksName && name.trim() === '';
    if (name.trim() !== '') return go(() => openRoom(name, settings()));
    asksName = true;
    await tick();
    document.getElementById('host-name')?.focus();
  }
</script>

<Page title={m.home_title()}>
  {#snippet bar()}<a class="button plain" href={withBase('/replay')}>{m.library_title()}</a>{/snippet}
  <BackLinks />
  {#if isRoad}
    <section class="challenge card stack-2 pad-4" aria-labelledby="road-heading">
      <h2 class="heading-5" id="road-heading">{m.home_road({ road })}</h2>
      <p>{m.home_road_words()}</p>
      {@render ways()}
    </section>
  {:else if linked !== null}
    <p class="challenge card fault-text pad-4" role="alert">{m.home_road_wrong()}</p>
  {/if}
  <section class="hero" aria-labelledby="pitch">
    <Valley still={!wide.current} />
    <h1 id="pitch">{m.home_heading()}</h1>
    <div class="pitch stack-3">
      <p class="lead muted">{m.home_lead()}</p>
      {#if !isRoad}{@render ways()}{/if}
    </div>
  </section>
  <div class="band">
    {#if HAS_SERVER}
      <section class="broad stack-2" aria-labelledby="join-heading">
        <h2 class="heading-4" id="join-heading">{m.home_code()}</h2>
        <JoinForm bind:name bind:code />
      </section>
    {/if}
    <section class={['stack-2', { broad: !HAS_SERVER }]} aria-labelledby="learn-heading">
      <h2 class="heading-4" id="learn-heading">{m.home_learn()}</h2>
      <CourseStart compact>
        <a href={withBase('/lessons')}>{m.home_chapters()}</a>
      </CourseStart>
    </section>
    {#if HAS_SERVER}
      <section class="stack-2" aria-labelledby="teach-heading">
        <h2 class="heading-4" id="teach-heading">{m.home_teach()}</h2>
        <div>
          <OpenClass demo />
          <a class="classes bold" href={withBase('/desk')}>{m.home_classes()}</a>
          {#if account}<p class="muted small breaks">{m.sign_in_as({ label: account.label })}</p>{/if}
        </div>
      </section>
    {:else}
      <section class="serverless stack-2" aria-labelledby="serverless-heading">
        <h2 class="heading-4" id="serverless-heading">{m.serverless_title()}</h2>
        <p class="muted">{m.serverless_words()}</p>
        <NeedsServer />
      </section>
    {/if}
  </div>
  <section class="story stack-3" aria-labelledby="story-heading">
    <h2 class="heading-5" id="story-heading">{m.home_story()}</h2>
    <Story />
  </section>
</Page>

{#snippet ways()}
  <form class="line-2" novalidate aria-label={m.home_open()} onsubmit={(event) => void open(event)}>
    {#if asksName}
      <TextField
        id="host-name"
        kind="name"
        label={m.home_open_name()}
        bind:value={name}
        error={nameMissing ? m.join_name_missing() : null}
        enterkeyhint="go"
      />
    {/if}
    {#if HAS_SERVER}
      <button class={['button main-button', { primary: code.trim() === '' }]} data-early="room" aria-disabled={opening}>
        {m.home_open_button()}
      </button>
    {/if}
    <button
      type="button"
      class={['button', HAS_SERVER ? 'plain' : 'primary main-button']}
      data-early="bots"
      aria-disabled={opening}
      onclick={() => void play()}
    >
      {m.home_play()}
    </button>
    <p class="said no-gap" role="status">
      {#if opening}
        {m.home_opening()}
      {:else if failure !== null}
        <span class="fault-text">
          {refusalWords(failure)}
        </span>
      {/if}
    </p>
  </form>
{/snippet}

<style>
  .challenge {
    margin: var(--s-4) max(var(--s-4), 50% - 20rem);
  }
  .hero {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    overflow: hidden;
  }
  /* The map scales with the page's width, and so does the text on its first hill. A low window crops the map. */
  .hero > :global(.map) {
    grid-area: 1 / 1;
    width: 110%;
    max-width: none;
    height: clamp(26vw, 100svh - 30rem, 51vw);
    border-bottom: 1px solid var(--edge);
  }
  h1 {
    grid-area: 1 / 1;
    align-self: center;
    width: 38vw;
    margin-left: 4vw;
    font: 700 6.6vw / 1.1 var(--font-display);
    word-break: keep-all;
    overflow-wrap: anywhere;
  }
  .pitch {
    padding: var(--s-3) 4vw var(--s-1);
  }
  .lead {
    font-size: max(var(--text-2), 1.4vw);
    line-height: 1.35;
  }
  form > :global(.text-field),
  .said {
    flex-basis: 100%;
  }
  .main-button {
    flex: 1 1 auto;
    max-width: 20rem;
  }
  .band {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
    gap: var(--s-4) 3vw;
    padding: var(--s-2) 4vw var(--s-4);
  }
  .classes {
    display: inline-block;
    margin-top: var(--s-2);
    padding-block: var(--s-1);
    color: inherit;
    text-underline-offset: 3px;
  }
  .band :global(.button) {
    padding-inline: var(--s-2);
  }
  .serverless {
    grid-column: span 2;
  }
  .story {
    padding: var(--s-5) 4vw var(--s-3);
    border-top: 1px solid var(--edge);
  }
  @media not all and (min-width: 62rem) {
    .broad {
      grid-column: span 2;
    }
    .broad h2 {
      display: none;
    }
    .band h2 {
      font-size: var(--text-3);
    }
    .band :global(.start span) {
      font-size: var(--text-1);
    }
  }
  @media (min-width: 62rem) {
    .hero {
      border-bottom: 1px solid var(--edge);
    }
    .hero > :global(.map) {
      grid-row: 1 / 3;
      width: 100%;
      height: clamp(20rem, 100svh - 18rem, 44vw);
      min-height: 100%;
      border: 0;
    }
    h1 {
      align-self: end;
      width: 32vw;
      font-size: 4.2vw;
    }
    .pitch {
      grid-area: 2 / 1;
      align-self: start;
      gap: 1.6vw;
      width: 34vw;
      padding-right: 0;
    }
    .pitch .button {
      font-size: max(var(--text-2), 1.4vw);
    }
    .band {
      grid-template-columns: minmax(21rem, 1.4fr) repeat(2, minmax(0, 1fr));
      padding-block: var(--s-5);
    }
    .story > :global(ol) {
      grid-template-columns: repeat(3, minmax(0, 1fr));
      column-gap: var(--s-5);
    }
  }
</style>
