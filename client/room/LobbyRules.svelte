<script lang="ts">
  import { quorumOf } from '../../shared/game/seats.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import { missionBriefing, missionTitle } from '../words/missions.ts';

  /** Enough of the rules for a first game. */
  let { view }: { view: RoomView } = $props();

  const { armies, mission } = $derived(view);
</script>

<section class="card stack-2 pad-4" aria-labelledby="rules-heading">
  <h2 class="heading-5" id="rules-heading">{m.lobby_rules()}</h2>
  <p>{m.lobby_rules_goal()}</p>
  <ol class="stack-1">
    <li>{m.lobby_rules_prepare()}</li>
    <li>{m.lobby_rules_accept({ quorum: quorumOf(armies), armies })}</li>
    <li>{m.lobby_rules_chosen({ quorum: quorumOf(armies) })}</li>
  </ol>
  {#if mission !== null}
    <h3 class="heading-4">{missionTitle(mission.number)}</h3>
    <p>{missionBriefing(mission.number)} {m.lobby_rules_missions()}</p>
  {/if}
</section>

<style>
  ol {
    padding-left: 1.4em;
    list-style: decimal;
  }
</style>
