<script lang="ts">
  import { isLongPassphrase, MIN_PASSPHRASE_LENGTH } from '#shared/class/base/people.ts';
  import { refused } from '#shared/wire/refusal.ts';
  import { m } from '#messages';
  import { recallClassNote } from '#client/accounts/class-notes.ts';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { noteLinkSaved, saveInstructorLink } from '#client/accounts/instructor-credentials.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { isAtRisk, setPassphrase, type TaughtClass, type WayBack } from './sign-out.ts';

  let { taught, onsecured }: { taught: TaughtClass; onsecured: (way: WayBack) => void } = $props();

  const WORDS: Readonly<Record<WayBack, () => string>> = {
    account: m.dashboard_out_account,
    'saved-link': m.dashboard_out_saved_link,
    passphrase: m.dashboard_out_passphrase,
    invitation: m.dashboard_out_invitation,
    none: m.dashboard_out_none,
    unknown: m.dashboard_out_unknown,
  };

  const { credential, way } = $derived(taught);
  const name = $derived(recallClassNote(credential.code)?.name ?? '');
  let passphrase = $state('');
  let refusal = $state.raw<Failure | null>(null);
  let words = $state<HTMLElement>();

  /** The pressed button is about to go, so the focus moves to the sentence that says what it did. */
  function secured(by: WayBack): void {
    onsecured(by);
    words?.focus();
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    refusal = isLongPassphrase(passphrase)
      ? await setPassphrase(credential, passphrase)
      : refused('short-passphrase', { least: MIN_PASSPHRASE_LENGTH });
    if (refusal === null) secured('passphrase');
  }

  function download(): void {
    saveInstructorLink(credential);
    noteLinkSaved(credential);
    secured('saved-link');
  }
</script>

<li class="framed pad-4 stack-2 one-column">
  <p class="bold breaks">
    {#if name !== ''}<bdi>{name}</bdi> ·{/if}
    {formatCode(credential.code)}
  </p>
  <p class="no-outline" role="status" tabindex="-1" bind:this={words}>{WORDS[way]()}</p>
  {#if isAtRisk(taught)}
    <form class="stack-2 one-column" novalidate onsubmit={(event) => void submit(event)}>
      {#if way === 'none'}
        <TextField
          kind="password"
          label={m.dashboard_passphrase_new({ least: MIN_PASSPHRASE_LENGTH })}
          bind:value={passphrase}
          error={refusal && refusalWords(refusal)}
          autocomplete="new-password"
        />
      {/if}
      <div class="wrap-2">
        {#if way === 'none'}<button class="button">{m.dashboard_passphrase_set()}</button>{/if}
        <button class="button" type="button" onclick={download}>
          <Icon name="save" />{m.dashboard_link_download()}
        </button>
      </div>
    </form>
  {/if}
</li>
