<script lang="ts">
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import { formatCode, type Credential } from '../platform/net/credentials.ts';
  import { goToDesk } from '../platform/browser/navigation.ts';
  import DashboardNote from '../class/dashboard/DashboardNote.svelte';
  import { ownClasses } from '../platform/net/instructor-credentials.ts';

  const codes = ownClasses();
</script>

<DashboardNote
  title={m.desk_mine()}
  heading={m.desk_mine()}
  code=""
  onrecovered={({ code }: Credential) => void goToDesk(code)}
>
  {#if codes.length > 0}
    <p>{m.desk_mine_words()}</p>
    <ul class="wrap-2">
      {#each codes as code (code)}
        <li><a class="button code" href={withBase(`/desk/${code}`)}>{formatCode(code)}</a></li>
      {/each}
    </ul>
    <p>{m.desk_mine_other()}</p>
  {:else}
    <p>{m.desk_mine_none()}</p>
  {/if}
</DashboardNote>

<style>
  .code {
    font-family: var(--font-display);
    font-size: var(--text-4);
  }
</style>
