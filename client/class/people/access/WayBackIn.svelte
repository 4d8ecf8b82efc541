<script lang="ts">
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { isTiedHere } from '#client/accounts/campus-account.ts';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import { isLinkSaved } from '#client/accounts/instructor-credentials.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';

  /** Asks the owner for a passphrase if only this browser can open the class, urgently once there are marks. */
  let {
    model,
    view,
    credential,
    onlyIfUrgent = false,
  }: DashboardProps & { credential: Credential; onlyIfUrgent?: boolean } = $props();

  const isUnsecured = $derived(
    model.may('owner') && !view.recoverable && !view.course && !isLinkSaved(credential) && !isTiedHere(credential),
  );
  const hasMarks = $derived(
    (view.students.length + view.absent.length > 0 && (view.meeting > 1 || view.agenda.at > 0 || !!view.recess)) ||
      view.marking.uploads !== undefined ||
      view.assignments.some(({ attempts }) => attempts > 0),
  );
  const settings = $derived(`/desk/${view.code}?tab=settings`);
</script>

{#if isUnsecured && hasMarks}
  <div class="callout spread wrap-2 screen-only">
    <p class="stretched">{m.dashboard_unsecured_marks()}</p>
    <a class="button" href={withBase(settings)}>{m.dashboard_secure()}</a>
  </div>
{:else if isUnsecured && !onlyIfUrgent}
  <p class="small muted">
    {m.dashboard_unsecured()} <a class="muted" href={withBase(settings)}>{m.dashboard_secure()}</a>
  </p>
{/if}
