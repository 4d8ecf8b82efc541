<script lang="ts">
  import { nightAccountOf } from '#shared/protocols/paxos/march/account.ts';
  import { judgeNight } from '#shared/protocols/paxos/march/judge.ts';
  import type { NightRecord } from '#shared/protocols/paxos/march/record.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Ending from '../dawn/Ending.svelte';
  import { nightSummaryOf } from '../dawn/summary.ts';

  /** Shows a stored night's result in the same way as at its dawn. */
  interface Props {
    night: { readonly record: NightRecord; readonly index: SessionIndex };
    onopen?: ((fort: number) => void) | undefined;
  }
  let { night, onopen }: Props = $props();

  const cast = useCast();
  const account = $derived(nightAccountOf(judgeNight(night.record), night.index));
</script>

<Ending summary={nightSummaryOf(account, { cast })} {onopen} within />
