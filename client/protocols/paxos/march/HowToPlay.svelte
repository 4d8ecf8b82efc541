<script lang="ts">
  import { quorumOf } from '#shared/engine/game/seats.ts';
  import { messengersPerOfficer, RAID_MS } from '#shared/protocols/paxos/march/header.ts';
  import { m } from '#messages';

  let { armies }: { armies: number } = $props();
</script>

<div class="stack-2">
  <p>{m.march_rules_road()}</p>
  <p>{m.march_rules_officer({ messengers: messengersPerOfficer(armies), quorum: quorumOf(armies) })}</p>
  <p>{m.march_rules_general()}</p>
  <p>{m.march_rules_raid({ seconds: RAID_MS / 1000 })}</p>
  <p>{m.march_rules_team()}</p>
</div>
