<script lang="ts">
  import { m } from '#messages';
  import { formatCode, type Credential } from '#client/platform/net/credentials.ts';
  import DashboardNote from './DashboardNote.svelte';

  interface Props {
    code: string;
    /** True if there was a link that is no longer valid. */
    replaced?: boolean;
    onrecovered: (credential: Credential) => void;
  }
  let { code, replaced = false, onrecovered }: Props = $props();
</script>

<DashboardNote
  title={m.dashboard_title({ code: formatCode(code) })}
  heading={replaced ? m.dashboard_link_dead() : m.dashboard_need_link()}
  {code}
  {onrecovered}
>
  <p>{replaced ? m.dashboard_link_dead_words() : m.dashboard_need_link_words()}</p>
</DashboardNote>
