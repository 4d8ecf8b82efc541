<script lang="ts">
  import { m } from '#messages';
  import { isSoloCode } from '#client/platform/net/solo-room-code.ts';
  import { recallRoomCredential, type Credential } from '#client/platform/net/credentials.ts';
  import { recallOwnClass } from '#client/accounts/instructor-credentials.ts';
  import { classCredentials } from '#client/accounts/student-credentials.ts';
  import { useShownGame } from '../on-screen.ts';
  import { sessionOf } from '../session-summary.ts';
  import type { SessionSummary } from '../stored-session.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import { instanceId } from '#shared/engine/judge/instances.ts';

  /** Shown if this browser has the whole record, or a credential for the game's room or class. */
  let { card, fort = null }: { card?: SessionSummary; fort?: number | null } = $props();

  const credential = $derived(credentialFor(card?.about?.codes ?? []));
  const onScreen = useShownGame();
  const whole = $derived(onScreen() ?? (card?.seat === null ? card.id : null));

  const dialog = () => import('./ShareDialog.svelte');
  let asked = $state(false);

  // Preload the dialog: the server may be unreachable by the time of the press, and a permanent link works without it.
  $effect(() => {
    if (credential !== null) dialog().catch(() => undefined);
  });

  /**
   * Null for a game that ran only in this browser, because no server has it. `codes`: the room's code, then the class's.
   * A student may have moved to another room, but is still in the class.
   */
  function credentialFor(codes: readonly string[]): Credential | null {
    for (const code of [...codes].reverse()) {
      if (isSoloCode(code)) continue;
      const credential = recallOwnClass(code) ?? classCredentials.recall(code) ?? recallRoomCredential(code);
      if (credential !== null) return credential;
    }
    return null;
  }
</script>

{#if whole !== null || credential !== null}
  <button class="button" onclick={() => (asked = true)}><Icon name="share" />{m.share_open()}</button>
  {#if asked}
    <Later part={dialog}>
      {#snippet children(ShareDialog)}
        <ShareDialog
          {whole}
          ownSeat={card?.seat ?? null}
          asking={card && credential ? { ...credential, session: instanceId(sessionOf(card), fort) } : null}
          onclose={() => (asked = false)}
        />
      {/snippet}
    </Later>
  {/if}
{/if}
