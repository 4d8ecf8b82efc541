<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import { missionBriefing, missionTitle } from '../words/missions.ts';
  import Part from '../parts/Part.svelte';
  import { castOf } from '../protocols.ts';

  /** Enough of the rules for a first game. */
  let { view }: { view: RoomView } = $props();

  const { armies, mission } = $derived(view);
</script>

<section class="card stack-2 pad-4" aria-labelledby="rules-heading">
  <h2 class="heading-5" id="rules-heading">{m.lobby_rules()}</h2>
  <p class="eyebrow">{castOf(view).title()}</p>
  <Part of={view} name="rules">{#snippet children(HowToPlay)}<HowToPlay {armies} />{/snippet}</Part>
  {#if mission !== null}
    <h3 class="heading-4">{missionTitle(view, mission.number)}</h3>
    <p>{missionBriefing(view, mission.number)} {m.lobby_rules_missions()}</p>
  {/if}
</section>
