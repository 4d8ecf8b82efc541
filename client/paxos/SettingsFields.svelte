<script lang="ts">
  import type { RoomSettings } from '../../shared/paxos/room/settings.ts';
  import { m } from '../i18n/generated/messages.js';
  import Choice from '../parts/Choice.svelte';
  import WishFields from './WishFields.svelte';
  import type { SettingsProps } from '../room/protocol-parts.ts';

  let { draft, advanced }: SettingsProps<RoomSettings> = $props();
</script>

{#if advanced}
  <Choice
    legend={m.lobby_accept()}
    options={[
      ['textbook', m.lobby_accept_textbook(), m.lobby_accept_textbook_hint()],
      ['seed', m.lobby_accept_seed(), m.lobby_accept_seed_hint()],
    ]}
    value={draft.settings.acceptRule}
    onchange={(acceptRule: RoomSettings['acceptRule']) => draft.change({ acceptRule })}
  />
  <Choice
    legend={m.lobby_tent()}
    options={[
      ['separate', m.lobby_tent_separate(), m.lobby_tent_separate_hint()],
      ['shared', m.lobby_tent_shared(), m.lobby_tent_shared_hint()],
    ]}
    value={draft.settings.tent}
    onchange={(tent: RoomSettings['tent']) => draft.change({ tent })}
  />
{:else}
  <WishFields {draft} />
{/if}
