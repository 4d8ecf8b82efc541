<script lang="ts">
  import { quorumOf } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';

  let { armies }: { armies: number } = $props();
</script>

<p>{m.lobby_rules_goal()}</p>
<ol class="stack-1">
  <li>{m.lobby_rules_prepare()}</li>
  <li>{m.lobby_rules_accept({ quorum: quorumOf(armies), armies })}</li>
  <li>{m.lobby_rules_chosen({ quorum: quorumOf(armies) })}</li>
</ol>

<style>
  ol {
    padding-left: 1.4em;
    list-style: decimal;
  }
</style>
