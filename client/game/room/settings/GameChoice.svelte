<script lang="ts">
  import { campaignOutline, subjectOf } from '#shared/engine/game/outline.ts';
  import { modeOf, type Mode } from '#shared/engine/game/mode.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import { playableProtocols } from '#client/protocol.ts';
  import { scenePremise, sceneTitle } from '#client/ui/words/story.ts';
  import { isMatchNext } from '../../model/red-seat.ts';
  import GamePicture, { type GameKind } from './GamePicture.svelte';
  import { roomSettingsEditor } from './settings-editor.svelte.ts';

  let { model, view }: RoomProps = $props();

  const uid = $props.id();
  const protocols = playableProtocols();
  const editor = roomSettingsEditor(protocols, () => model);

  const { outline, cast } = $derived(subjectOf(protocols, view));
  const campaign = $derived(protocolIn(protocols, { protocol: campaignOutline(protocols, outline).id }));
  const campaignName = $derived(campaign.cast.campaignName());

  /** The card that each mode selects. Only a program or a lesson sets up those that have none. */
  const CARDS: Readonly<Record<Mode, GameKind | null>> = {
    free: null,
    lesson: null,
    night: null,
    campaign: 'campaign',
    story: 'story',
    battle: 'battle',
    versus: 'battle',
    match: 'battle',
  };
  const chosen = $derived(CARDS[modeOf(view)]);

  /** With a person in the red army's seat, the battle's card stands for a match. */
  const battle = $derived(
    isMatchNext(view)
      ? { name: m.lobby_match(), length: m.lobby_match_length(), hint: m.lobby_match_hint() }
      : {
          name: m.lobby_battle(),
          length: outline.hasCunning ? m.lobby_battle_set() : m.lobby_battle_length(),
          hint: outline.officerCampsAlone ? m.lobby_battle_of({ protocol: cast.title() }) : m.lobby_battle_hint(),
        },
  );
</script>

{#snippet card(kind: GameKind, name: string, length: string, onchange: () => void)}
  <label>
    <input class="hidden" type="radio" name={uid} checked={kind === chosen} {onchange} />
    <span class="tile framed">
      <GamePicture {kind} />
      <b>{name}</b>
      <span class="small">{length}</span>
    </span>
  </label>
{/snippet}

<div class="stack-2">
  {#if view.you.host}
    <fieldset>
      <legend class="hidden">{m.lobby_game()}</legend>
      <div class="games">
        {@render card('battle', battle.name, battle.length, () => editor.chooseBattle())}
        {#if outline.story}
          {const { scenes } = $derived(outline.story)}
          {@render card('story', m.lobby_story(), m.lobby_story_length({ count: scenes.length }), () =>
            editor.chooseScene(scenes[0]),
          )}
        {/if}
        {#if campaign.outline.nights}
          {const length = $derived(m.lobby_campaign_length({ count: campaign.outline.nights.length }))}
          {@render card('campaign', campaignName, length, () => editor.chooseCampaign())}
        {/if}
      </div>
    </fieldset>
  {/if}
  {#if view.story !== null && view.you.host}
    <Choice
      inline
      legend={m.lobby_scene()}
      options={outline.story?.scenes.map((scene) => [scene, sceneTitle(scene)] as const) ?? []}
      value={view.story}
      onchange={(scene: string) => editor.chooseScene(scene)}
    />
  {/if}
  <p class="about muted" aria-live="polite">
    {#if !view.you.host && chosen !== null}
      <b>
        {view.story !== null ? sceneTitle(view.story) : chosen === 'battle' ? battle.name : campaignName}
      </b><br />
    {/if}
    {#if view.story !== null}
      {scenePremise(view.story)}
    {:else if chosen === 'campaign'}
      {campaign.cast.campaignHint()}
    {:else if chosen === 'battle'}
      {battle.hint}
    {/if}
  </p>
</div>

<style>
  .games,
  div > :global(.inline .options) {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
  }
  .games {
    gap: var(--s-2);
  }
  div > :global(.inline .tap-line) {
    flex: 1;
    justify-content: center;
    padding: var(--s-1);
    line-height: 1.15;
    text-align: center;
  }
  label {
    position: relative;
    display: grid;
  }
  .tile {
    display: grid;
    align-content: start;
    padding-bottom: var(--s-1);
    overflow: hidden;
    line-height: 1.2;
    text-align: center;
    cursor: pointer;
  }
  b {
    font: 700 var(--text-3) / 1.5 var(--font-display);
  }
  input:not(:checked) + .tile:hover {
    background: var(--sunk);
  }
  input:checked + .tile {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
    box-shadow: 0 0 0 2px var(--action);
  }
  input:focus-visible + .tile {
    outline: 3px solid var(--focus);
    outline-offset: 3px;
  }
  .about {
    line-height: 1.35;
  }
  @media (max-width: 36rem) {
    b {
      font-size: var(--text-2);
    }
    .about {
      font-size: var(--text-1);
    }
  }
  @media (forced-colors: active) {
    input:checked + .tile {
      border-width: 4px;
    }
  }
</style>
