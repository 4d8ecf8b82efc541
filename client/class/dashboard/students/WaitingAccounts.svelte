<script lang="ts">
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import Notice from '../../../game/room/notices/Notice.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { hidden } from '../../model/hidden.svelte.ts';
  import NamesSwitch from '../../rooms/NamesSwitch.svelte';
  import MatchAccounts from './MatchAccounts.svelte';

  /** Counts the campus accounts that wait to be matched. It names nobody, because students may see the screen. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  let isOpen = $state(false);
</script>

<div role="status">
  {#if view.waitingAccounts !== undefined}
    <Notice icon="person">
      {m.waiting_notice({ count: view.waitingAccounts })}
      {#snippet action()}
        {#if hidden.names}<NamesSwitch />{:else}
          <button class="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{m.waiting_open()}</button>
        {/if}
      {/snippet}
    </Notice>
  {/if}
</div>
{#if isOpen}<MatchAccounts {model} {view} onclose={() => (isOpen = false)} />{/if}
