<script lang="ts">
  import { isAtPublicUrl, siteConfig } from '#client/platform/browser/public-url.svelte.ts';
  import { m } from '#messages';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import { linkOf } from '#client/accounts/instructor-credentials.ts';

  /** A browser stores its classes per origin, so it needs the instructor link to open the dashboard at the public URL. */
  let { credential }: { credential: Credential } = $props();
</script>

{#if siteConfig.publicUrl !== null && !isAtPublicUrl()}
  <!-- A link would show its secret in the status bar, and the class may see this screen. -->
  <p class="small muted">
    <button class="bare-button text-button tap-line" onclick={() => open(linkOf(credential), '_blank', 'noopener')}>
      {m.dashboard_open_public()}
    </button>
  </p>
{/if}
