<script lang="ts">
  import type { ShareRequests } from '../../../../shared/wire/shares.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Choice from '../../../ui/parts/Choice.svelte';
  import Dialog from '../../../ui/parts/Dialog.svelte';
  import type { OnScreen } from '../on-screen.ts';
  import ExpiringLink from './ExpiringLink.svelte';
  import LastingLink from './LastingLink.svelte';

  interface Props {
    /** The game on screen, or its id in the library. Null for a reader who lacks the whole record. */
    whole: OnScreen | string | null;
    /** The requester's credential, and the game to share. Null if no server has it. */
    asking: ShareRequests['shares/offer'] | null;
    onclose: () => void;
  }
  let { whole, asking, onclose }: Props = $props();

  type Way = 'lasting' | 'embed' | 'expiring';
  let way = $state<Way>('lasting');
</script>

<Dialog title={m.share_title()} {onclose}>
  {#if whole !== null}
    <Choice
      legend={m.share_way()}
      options={[
        ['lasting', m.share_lasting()],
        ['embed', m.share_embed()],
        ...(asking === null ? [] : [['expiring', m.share_expiring()] as const]),
      ]}
      value={way}
      onchange={(one: Way) => (way = one)}
    />
  {/if}
  {#if whole !== null && way !== 'expiring'}
    <LastingLink {whole} embeds={way === 'embed'} />
  {:else if asking !== null}
    {#if typeof whole !== 'string' && whole?.line}<p class="bold">{m.share_as_played()}</p>{/if}
    <ExpiringLink {asking} />
  {/if}
</Dialog>
