<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { HAS_SIGN_IN, withBase } from '#client/platform/browser/base.ts';
  import { isAtPublicUrl } from '#client/platform/browser/public-url.svelte.ts';
  import { m } from '#messages';
  import { findJoinCode } from '#shared/wire/altered-links.ts';
  import { formatCode, type Credential } from '#client/platform/net/credentials.ts';
  import { secretIn } from '#client/accounts/link-secrets.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import Page from '#client/ui/parts/Page.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import {
    adoptLink,
    ownClasses,
    recallOwnClass,
    replacementToken,
    useReplacementToken,
  } from '#client/accounts/instructor-credentials.ts';
  import { askOnce } from '#client/platform/net/ask-once.ts';
  import { openSocket } from '#client/platform/net/open-socket.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import SignedIn from './SignedIn.svelte';

  /** Stands in for a dashboard that can't be opened. It says why, and recovers a class with its passphrase. */
  interface Props {
    title: string;
    heading: string;
    code: string;
    onrecovered: (credential: Credential) => void;
    children: Snippet;
  }
  let { title, heading, code, onrecovered, children }: Props = $props();

  let passphrase = $state('');
  let error = $state.raw<{ readonly at: 'code' | 'passphrase'; readonly words: () => string } | null>(null);
  let recovering = $state(false);
  // Holds the code from the URL until the user types another.
  let typed = $derived(code === '' ? '' : formatCode(code));

  async function recoverDashboard(wanted: string): Promise<Reply<'recover'>> {
    const request = { code: wanted, passphrase, token: replacementToken(wanted) };
    const reply = await askOnce((connection) => connection.request('recover', request), openSocket(wanted, true));
    if (reply.ok) useReplacementToken(wanted);
    return reply;
  }

  async function recover(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (recovering) return;
    const wanted = findJoinCode(typed);
    // The instructor's own link needs no passphrase.
    const secret = passphrase === '' ? secretIn(typed) : null;
    if (wanted === null) error = { at: 'code', words: m.join_code_missing };
    else if (passphrase === '' && secret === null) error = { at: 'passphrase', words: m.dashboard_passphrase_missing };
    else {
      recovering = true;
      const reply = await (secret === null ? recoverDashboard(wanted) : adoptLink(wanted, secret));
      recovering = false;
      const credential = reply.ok ? recallOwnClass(wanted) : null;
      if (credential !== null) return onrecovered(credential);
      if (!reply.ok) {
        const words = reply.code === 'bad-token' ? m.dashboard_link_refused : () => refusalWords(reply);
        error = { at: reply.code === 'unknown-class' ? 'code' : 'passphrase', words };
      }
    }
    await tick();
    document.getElementById(error?.at ?? 'passphrase')?.focus();
  }
</script>

<Page {title}>
  <section class="page-body narrow stack-4">
    <h1 class="heading-6">{heading}</h1>
    {#if HAS_SIGN_IN}<SignedIn {code} />{/if}
    {@render children()}
    {#if isAtPublicUrl() && !HAS_SIGN_IN && ownClasses().length === 0}<p>{m.dashboard_other_address()}</p>{/if}
    <form
      class="card pad-4 stack-3"
      novalidate
      aria-label={m.dashboard_recover()}
      onsubmit={(event) => void recover(event)}
    >
      <TextField
        id="code"
        kind="code"
        label={m.dashboard_code()}
        bind:value={typed}
        error={error?.at === 'code' ? error.words() : null}
      />
      <TextField
        id="passphrase"
        kind="password"
        label={m.dashboard_passphrase_of_class()}
        bind:value={passphrase}
        error={error?.at === 'passphrase' ? error.words() : null}
      />
      <button class={['button', { primary: code !== '' }]} aria-disabled={recovering}>{m.dashboard_recover()}</button>
      <p class="quiet small">{m.dashboard_recover_words()}</p>
      <p class="quiet small">{m.dashboard_recover_operator()}</p>
    </form>
    <p><a class="button" href={withBase('/')}>{m.lost_home()}</a></p>
  </section>
</Page>
