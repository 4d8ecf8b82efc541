<script module lang="ts">
  /** Keeps the typed code while the user visits other pages. */
  let typed = '';
  /** Keeps the protocol from one game to the next. */
  let protocol = $state(protocolIdOf({}));
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { m } from '../i18n/generated/messages.js';
  import CourseStart from '../course/CourseStart.svelte';
  import Valley from '../home/Valley.svelte';
  import { recallName } from '../net/credentials.ts';
  import { playableProtocols } from '../protocol.ts';
  import { refusalWords } from '../words/refusals.ts';
  import type { Reply } from '../net/response.ts';
  import { openRoom, playWithBots } from '../net/join-requests.ts';
  import { HAS_SERVER } from '../browser/base.ts';
  import Choice from '../parts/Choice.svelte';
  import NeedsServer from '../parts/NeedsServer.svelte';
  import Page from '../parts/Page.svelte';
  import Soon from '../parts/Soon.svelte';
  import { goToRoom, readyRoom } from '../browser/navigation.ts';
  import BackLinks from '../home/BackLinks.svelte';
  import OptionCard from '../home/OptionCard.svelte';
  import JoinForm from '../home/JoinForm.svelte';
  import OpenClass from '../home/OpenClass.svelte';
  import Story from '../home/Story.svelte';
  import { protocolIdOf, protocolIn, type Named } from '../../shared/game/protocol-id.ts';
  import { campaignSettings } from '../../shared/room/campaign.ts';
  import type { RoomSettings } from '../../shared/room/settings.ts';
  import { plainCode } from '../../shared/room/typed-text.ts';
  import TextField from '../parts/TextField.svelte';
  import { campaignOutline, subjectsAmong } from '../../shared/game/outline.ts';

  type Action = 'play' | 'open';

  /** Only a wide page shows the map. The CSS uses the same width. */
  const wide = new MediaQuery('min-width: 1241px', true);

  const offered = playableProtocols();

  /** The road of a friend's link. Null without one. The page is prerendered without a router. */
  const linked = new URLSearchParams(location.search).get('road');
  const road = plainCode(linked ?? '');
  const isRoad = $derived(
    offered.some(({ outline }) => {
      const pattern = outline.settings?.['road']?.is;
      return pattern instanceof RegExp && pattern.test(road);
    }),
  );

  function settingsFor(named: Named): RoomSettings {
    return campaignSettings(
      campaignOutline(offered, protocolIn(offered, named).outline),
      undefined,
      1,
      isRoad ? { road } : {},
    );
  }

  let name = $state(recallName());
  let code = $state(typed);
  $effect(() => {
    typed = code;
  });
  /** Create room was pressed without a name, so its card asks for one. */
  let asksName = $state(false);
  let nameMissing = $state(false);
  let opening = $state<Action | null>(null);
  let failure = $state.raw<{ readonly action: Action; readonly reply: Exclude<Reply<'open'>, { ok: true }> } | null>(
    null,
  );

  async function go(action: Action, open: () => Promise<Reply<'open'>>): Promise<void> {
    if (opening !== null) return;
    opening = action;
    failure = null;
    readyRoom();
    const reply = await open();
    opening = null;
    if (reply.ok) await goToRoom(reply.code);
    else failure = { action, reply };
  }

  const play = (): Promise<void> =>
    go('play', () => playWithBots(name.trim() || m.home_player(), 'needed', settingsFor(isRoad ? {} : { protocol })));

  async function open(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    nameMissing = asksName && name.trim() === '';
    if (name.trim() !== '') return go('open', () => openRoom(name, settingsFor({})));
    asksName = true;
    await tick();
    document.getElementById('host-name')?.focus();
  }
</script>

<Page title={m.home_title()}>
  <BackLinks />
  {#if isRoad}
    <section class="challenge card stack-2 pad-4" aria-labelledby="road-heading">
      <h2 class="heading-5" id="road-heading">{m.home_road({ road })}</h2>
      <p>{m.home_road_words()}</p>
      <div class="wrap-2">
        {@render playButton()}{#if HAS_SERVER}{@render roomForm()}{/if}
      </div>
    </section>
  {:else if linked !== null}
    <p class="challenge card fault-text pad-4" role="alert">{m.home_road_wrong()}</p>
  {/if}
  <section class="hero" aria-labelledby="pitch">
    {#if wide.current}<Valley />{/if}
    <div class="pitch">
      <h1 id="pitch">{m.home_heading()}</h1>
      <p class="lead">{m.home_lead()} <a href="/lessons?track=raft">{m.home_raft()}</a></p>
      <CourseStart primary={code.trim() === '' && !isRoad}><a href="/lessons">{m.home_chapters()}</a></CourseStart>
    </div>
  </section>
  {#if HAS_SERVER}
    <div class="together">
      <section class="stack-2" aria-labelledby="join-heading">
        <h2 class="heading-4" id="join-heading">{m.home_code()}</h2>
        <JoinForm bind:name bind:code />
      </section>
      <section class="stack-2" aria-labelledby="teach-heading">
        <h2 class="heading-4" id="teach-heading">{m.home_teach()}</h2>
        <OpenClass />
        <p class="muted">{m.desk_open_words()}</p>
      </section>
    </div>
  {/if}
  <section class="story stack-3" aria-labelledby="story-heading">
    <h2 class="heading-5" id="story-heading">{m.home_story()}</h2>
    <Story />
  </section>
  <ul class="options">
    <Soon>
      {#if !isRoad}
        <OptionCard title={m.home_alone()} words={m.home_play_words()} picture="play">
          <div class="protocol">
            <Choice
              inline
              legend={m.lobby_protocol()}
              options={subjectsAmong(offered).map(({ outline, cast }) => [outline.id, cast.title()])}
              value={protocol}
              onchange={(id: string) => (protocol = id)}
            />
          </div>
          {@render playButton()}
        </OptionCard>
        {#if HAS_SERVER}
          <OptionCard title={m.home_open()} words={m.home_open_words()} picture="open">
            {@render roomForm()}
          </OptionCard>
        {:else}
          <OptionCard title={m.serverless_title()} words={m.serverless_words()} picture="open">
            <NeedsServer />
          </OptionCard>
        {/if}
      {/if}
      <OptionCard title={m.library_door()} words={m.library_door_words()} picture="judge">
        <a class="button" href="/replay">{m.library_door_link()}</a>
        <a class="button" href="/judge">{m.home_judge_link()}</a>
      </OptionCard>
    </Soon>
  </ul>
</Page>

{#snippet playButton()}
  <button class="button" class:primary={isRoad} aria-disabled={opening !== null} onclick={() => void play()}>
    {m.home_play()}
  </button>
  {@render status('play')}
{/snippet}

{#snippet roomForm()}
  <form class="wrap-2" novalidate aria-label={m.home_open()} onsubmit={(event) => void open(event)}>
    {#if asksName}
      <TextField
        id="host-name"
        label={m.home_open_name()}
        bind:value={name}
        error={nameMissing ? m.join_name_missing() : null}
        maxlength={100}
        autocomplete="nickname"
        dir="auto"
      />
    {/if}
    <button class="button" class:primary={asksName} aria-disabled={opening !== null}>
      {m.home_open_button()}
    </button>
  </form>
  {@render status('open')}
{/snippet}

{#snippet status(action: Action)}
  <p class="said no-gap" role="status">
    {#if opening === action}{m.home_opening()}{/if}
    {#if failure?.action === action}<span class="fault-text">{refusalWords(failure.reply)}</span>{/if}
  </p>
{/snippet}

<style>
  .challenge {
    margin: var(--s-4) max(var(--s-4), 50% - 20rem);
  }
  .hero > :global(.map) {
    width: 100%;
  }
  .pitch {
    display: grid;
    gap: var(--s-3);
    padding-top: var(--s-4);
  }
  h1 {
    font: 700 clamp(1.625rem, 7vw, 2.75rem) / 1.1 var(--font-display);
    text-wrap: balance;
  }
  .lead {
    font-size: 1rem;
    color: var(--ink-2);
  }
  .lead a {
    color: inherit;
    text-underline-offset: 3px;
    white-space: nowrap;
  }
  .pitch,
  .together,
  .story,
  .options {
    max-width: 46rem;
    margin-inline: auto;
    padding-inline: var(--s-4);
  }
  .together {
    display: grid;
    align-items: start;
    gap: var(--s-4) var(--s-7);
    padding-block: var(--s-2) var(--s-4);
  }
  .story {
    padding-block: var(--s-5) var(--s-3);
    border-top: 1px solid var(--edge);
  }
  .options {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  /* Keeps the footer out of view until the entry cards are rendered. */
  .options:not(:has(:global(li))) {
    min-height: 100vh;
  }
  .protocol,
  .said {
    flex-basis: 100%;
  }
  form {
    flex-basis: 100%;
  }
  form > :global(.text-field) {
    flex: 1 1 100%;
  }
  /* On a narrower page the text would cover the hill with the first flag. */
  @media (max-width: 1240px) {
    .hero > :global(.map) {
      display: none;
    }
  }
  /* On a wide page the pitch lies over the hill. */
  @media (min-width: 1241px) {
    .hero {
      display: grid;
      align-items: center;
    }
    .hero > :global(*) {
      grid-area: 1 / 1;
    }
    .hero > :global(.map) {
      height: 31rem;
      border-bottom: 1px solid var(--edge);
    }
    .pitch {
      position: relative;
      gap: var(--s-4);
      width: 25rem;
      margin: 0 0 0 clamp(1.5rem, 4vw, 5rem);
      padding: 0;
    }
    .lead {
      font-size: var(--text-3);
    }
    .together,
    .story,
    .options {
      max-width: none;
      padding: var(--s-5) clamp(1.5rem, 4vw, 5rem);
    }
    .together {
      grid-template-columns: 30rem minmax(0, 1fr);
    }
    .story > :global(ol),
    .options {
      grid-template-columns: repeat(3, minmax(0, 1fr));
      column-gap: var(--s-5);
    }
  }
</style>
