<script lang="ts">
  import type { RoomSettings } from '../../shared/paxos/room/settings.ts';
  import { m } from '../i18n/generated/messages.js';
  import Choice from '../parts/Choice.svelte';
  import { steps } from '../room/settings-choices.ts';
  import WishFields from './WishFields.svelte';
  import type { SettingsProps } from '../room/protocol-parts.ts';

  let { draft, advanced }: SettingsProps<RoomSettings> = $props();

  const acceptRules = $derived(
    steps<RoomSettings['acceptRule']>(
      draft.settings.acceptRule,
      (acceptRule) => draft.change({ acceptRule }),
      ['textbook', m.lobby_accept_textbook(), m.lobby_accept_textbook_hint()],
      ['seed', m.lobby_accept_seed(), m.lobby_accept_seed_hint()],
    ),
  );
  const tents = $derived(
    steps<RoomSettings['tent']>(
      draft.settings.tent,
      (tent) => draft.change({ tent }),
      ['separate', m.lobby_tent_separate(), m.lobby_tent_separate_hint()],
      ['shared', m.lobby_tent_shared(), m.lobby_tent_shared_hint()],
    ),
  );
</script>

{#if advanced}
  <Choice legend={m.lobby_accept()} options={acceptRules} />
  <Choice legend={m.lobby_tent()} options={tents} />
{:else}
  <WishFields {draft} />
{/if}
