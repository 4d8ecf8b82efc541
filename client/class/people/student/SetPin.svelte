<script lang="ts">
  import { m } from '#messages';
  import { setPin } from '#client/accounts/student-requests.ts';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import PinForm from '#client/ui/parts/PinForm.svelte';

  /** The form with which a student who is signed in sets a PIN. */
  let { credential, name, onset }: { credential: Credential; name: string; onset?: (() => void) | undefined } =
    $props();

  async function send(pin: string): Promise<Failure | null> {
    const reply = await setPin(credential, pin);
    if (!reply.ok) return reply;
    onset?.();
    return null;
  }
</script>

<PinForm {name} isNew action={m.pin_save()} {send} />
