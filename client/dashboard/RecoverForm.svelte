<script lang="ts">
  import { tick } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import { codeFrom, tokenIn, formatCode, type Credential } from '../net/credentials.ts';
  import { refusalWords } from '../words/refusals.ts';
  import TextField from '../parts/TextField.svelte';
  import { recallOwnClass, recoverDesk, rememberOwnClass } from '../net/instructor-credentials.ts';

  /** Lets an instructor who has lost the link recover the class with its passphrase. */
  interface Props {
    /** The class code, if already known. */
    code: string;
    onrecovered: (place: Credential) => void;
  }
  let { code, onrecovered }: Props = $props();

  let passphrase = $state('');
  let error = $state.raw<{ readonly at: 'code' | 'passphrase'; readonly words: () => string } | null>(null);
  let recovering = $state(false);
  // Holds the code from the URL until the user types another.
  let typed = $derived(code === '' ? '' : formatCode(code));

  async function recover(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (recovering) return;
    const wanted = codeFrom(typed);
    const token = tokenIn(typed);
    if (wanted === null) error = { at: 'code', words: m.join_code_missing };
    else if (passphrase === '' && token !== null) {
      // The instructor's own link needs no passphrase. If it has been replaced, the dashboard asks for one.
      rememberOwnClass({ code: wanted, token });
      return onrecovered({ code: wanted, token });
    } else if (passphrase === '') error = { at: 'passphrase', words: m.desk_passphrase_missing };
    else {
      recovering = true;
      const reply = await recoverDesk(wanted, passphrase);
      recovering = false;
      const place = reply.ok ? recallOwnClass(wanted) : null;
      if (place !== null) return onrecovered(place);
      if (!reply.ok) {
        error = { at: reply.code === 'unknown-class' ? 'code' : 'passphrase', words: () => refusalWords(reply) };
      }
    }
    await tick();
    document.getElementById(error?.at ?? 'passphrase')?.focus();
  }
</script>

<form class="slip stack-3" novalidate aria-label={m.desk_recover()} onsubmit={(event) => void recover(event)}>
  <TextField
    id="code"
    class="code"
    label={m.desk_code()}
    bind:value={typed}
    error={error?.at === 'code' ? error.words() : null}
    autocomplete="off"
    autocapitalize="characters"
    spellcheck={false}
  />
  <TextField
    id="passphrase"
    type="password"
    label={m.desk_passphrase_of_class()}
    bind:value={passphrase}
    error={error?.at === 'passphrase' ? error.words() : null}
    maxlength={200}
    autocomplete="off"
  />
  <button class="button primary" aria-disabled={recovering}>{m.desk_recover()}</button>
  <p class="quiet small">{m.desk_recover_words()}</p>
</form>

<style>
  form {
    padding: 1rem 1.1rem 1.15rem;
  }
  .button {
    min-height: 3rem;
  }
</style>
