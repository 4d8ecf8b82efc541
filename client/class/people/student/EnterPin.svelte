<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import { m } from '#messages';
  import { showBusyUntil } from '#client/platform/browser/waiting-button.ts';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import { pairDevice } from '#client/accounts/student-requests.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';

  /** Takes the code that the student's other device shows. A scanned code waits for a press too, as anybody can send a link. */
  interface Props {
    code: string;
    name?: string | undefined;
    scanned?: string | undefined;
    onpaired: () => void;
    onclose: () => void;
    /** What to do without a code. */
    children: Snippet;
  }
  let { code, name = '', scanned = '', onpaired, onclose, children }: Props = $props();

  let typed = $state(untrack(() => scanned));
  let error = $state.raw<(() => string) | null>(null);
  let isBusy = $state(false);

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const pin = plainText(typed).replace(/\D/g, '');
    error = pin.length === 8 ? null : m.device_pin_length;
    if (isBusy || error !== null) return;
    isBusy = true;
    const reply = await showBusyUntil(withRetry(() => pairDevice(code, pin, name.trim()), { longestPauseS: 2 }));
    isBusy = false;
    if (reply.ok) onpaired();
    else error = () => refusalWords(reply);
  }
</script>

<Dialog title={m.device_enter()} {onclose} low>
  <form class="stack-3" novalidate onsubmit={submit}>
    <p>{scanned === '' ? m.device_enter_how({ menu: m.class_menu(), button: m.device_add() }) : m.device_scanned()}</p>
    <TextField
      kind="code"
      label={m.device_pin()}
      inputmode="numeric"
      autocomplete="one-time-code"
      bind:value={typed}
      error={error?.() ?? null}
    />
    <button class="button primary main-button" aria-disabled={isBusy}>{m.device_connect()}</button>
  </form>
  {@render children()}
</Dialog>
