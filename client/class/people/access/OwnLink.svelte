<script lang="ts">
  import { isLongPassphrase, MIN_PASSPHRASE_LENGTH } from '#shared/class/base/people.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import { isTiedHere, removeAccountClass } from '#client/accounts/campus-account.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import {
    saveInstructorLink,
    isLinkSaved,
    linkOf,
    replacementToken,
    noteLinkSaved,
    useReplacementToken,
  } from '#client/accounts/instructor-credentials.ts';
  import { asTyped, inviteAddress } from '#client/platform/net/invite-address.svelte.ts';
  import QrCode from '#client/ui/parts/QrCode.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import CopyLink from '../../base/parts/CopyLink.svelte';
  import OpenAtPublicUrl from './OpenAtPublicUrl.svelte';

  interface Props extends DashboardProps {
    credential: Credential;
    oncredential: (credential: Credential) => void;
  }
  let { credential, view, model, oncredential }: Props = $props();

  const home = $derived(inviteAddress(view.lan));
  const link = $derived(linkOf(credential, home));
  let isSaved = $derived(isLinkSaved(credential));
  /** A connected course doesn't count, because replacing the link unties the owner's account in the LMS. */
  const isSecure = $derived(isSaved || view.recoverable || isTiedHere(credential));
  const advice = $derived.by((): string => {
    if (view.recoverable) return m.dashboard_link_recoverable();
    if (isSaved) return m.dashboard_link_saved();
    if (isSecure) return m.account_recoverable();
    return view.course ? m.dashboard_link_course() : m.dashboard_link_lost();
  });
  /** Whether the QR code is shown. Students who see the screen could scan the link. */
  let pictured = $state(false);
  let passphrase = $state('');
  let isShort = $state(false);
  let status = $state<(() => string) | null>(null);

  function download(): void {
    saveInstructorLink(credential, home);
    noteLinkSaved(credential);
    isSaved = true;
    status = m.dashboard_link_downloaded;
  }

  async function setPassphrase(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    status = null;
    isShort = !isLongPassphrase(passphrase);
    if (isShort || (await model.ask('passphrase', { passphrase })) !== null) return;
    passphrase = '';
    status = () => m.dashboard_passphrase_saved({ address: `${asTyped(home)}/desk`, code: credential.code });
  }

  async function replace(): Promise<void> {
    const done = (await model.ask('relink', { token: replacementToken(credential.code) })) === null;
    const next = done ? useReplacementToken(credential.code) : null;
    if (next === null) return;
    removeAccountClass(next.code);
    oncredential(next);
  }
</script>

<p>
  <span class={['chip', isSecure ? 'soft-good' : 'soft-away']}>
    {isSecure ? m.dashboard_access_secure() : m.dashboard_access_insecure()}
  </span>
</p>
<p class="readable">{advice}</p>
<form class="field-row" novalidate onsubmit={(event) => void setPassphrase(event)}>
  <!-- A password manager stores the passphrase under the class code. -->
  <input hidden readonly autocomplete="username" value={credential.code} />
  <TextField
    kind="password"
    label={m.dashboard_passphrase_new({ least: MIN_PASSPHRASE_LENGTH })}
    bind:value={passphrase}
    error={isShort ? m.refusal_short_passphrase({ least: MIN_PASSPHRASE_LENGTH }) : null}
    autocomplete="new-password"
  />
  <button class="button">{view.recoverable ? m.dashboard_passphrase_change() : m.dashboard_passphrase_set()}</button>
  <button class="button" type="button" onclick={download}><Icon name="save" />{m.dashboard_link_download()}</button>
</form>
{#if view.recoverable}<p class="readable small quiet">{m.dashboard_passphrase_change_words()}</p>{/if}
<p class="breaks no-gap" role="status">{status?.() ?? ''}</p>
<p class="readable small quiet">{m.dashboard_link_words()}</p>
<!-- The clipboard is soon overwritten, so a copied link doesn't count as saved. -->
<CopyLink {link} label={m.dashboard_link()} copied={m.dashboard_link_copied()} isSecret>
  <button class="button" aria-expanded={pictured} onclick={() => (pictured = !pictured)}>
    {pictured ? m.dashboard_link_hide() : m.dashboard_link_phone()}
  </button>
  <SureButton sure={m.dashboard_link_replace_sure()} onsure={() => void replace()}>
    {m.dashboard_link_replace()}
  </SureButton>
</CopyLink>
<OpenAtPublicUrl {credential} />
{#if pictured}
  <p>{m.dashboard_link_scan()}</p>
  <div style:width="12rem"><QrCode text={link} label={m.dashboard_link()} /></div>
{/if}
