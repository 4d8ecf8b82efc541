<script lang="ts" module>
  /** Module-level state, so that the list of games is still open after a debrief or a replay has replaced this tab. */
  let areGamesOpen = $state(false);
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import SessionsBoard from '#client/class/meetings/games/SessionsBoard.svelte';
  import MeetingPage from './MeetingPage.svelte';
  import TermOverview from './TermOverview.svelte';

  interface Props extends DashboardProps {
    address: DashboardAddress;
    onlead: (session: string, from?: DebriefPosition) => void;
  }
  let { model, view, address, onlead }: Props = $props();

  const uid = $props.id();
  const opened = $derived(address.meeting);

  async function showList(): Promise<void> {
    const row = `${uid}-${opened ?? ''}`;
    await address.openMeeting(null);
    await tick();
    document.getElementById(row)?.focus();
  }
</script>

{#if opened !== null}
  {#key opened}<MeetingPage {model} {view} key={opened} {address} {onlead} onback={() => void showList()} />{/key}
{:else}
  <TermOverview {model} {view} {address} id={uid} />
  {#if view.played.length > 0 || areGamesOpen}
    <Fold
      level={2}
      heading={m.keep_heading()}
      beside={String(view.played.filter(({ gone }) => !gone).length)}
      bind:open={areGamesOpen}
    >
      <SessionsBoard {model} {view} {onlead} />
    </Fold>
  {/if}
{/if}
