<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '../../shared/game/seats.ts';
  import type { Verdict } from '../../shared/game/verdict.ts';
  import { saveText } from '../browser/save-file.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere, provideCast } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import QuadrantChip from '../parts/QuadrantChip.svelte';
  import ChargeList from './ChargeList.svelte';

  /** What every protocol's verdict sheet has: a headline, the protocol's own findings, and the broken rules. */
  interface Props {
    verdict: Verdict;
    /** The verdict in one sentence. */
    meaning: string;
    /** The level of the parent heading. */
    under: number;
    /** The seat whose own violations are already shown above. They are not repeated. */
    own: Seat | null;
    children?: Snippet;
  }
  let { verdict, meaning, under, own, children }: Props = $props();

  const outer = castHere();
  provideCast(
    () => verdict,
    () => outer.names,
  );
</script>

<p class="headline line-0"><QuadrantChip of={verdict} quadrant={verdict.quadrant} /><span>{meaning}</span></p>
{@render children?.()}
<ChargeList violations={verdict.violations} {under} {own} />
<p>
  <button class="button" onclick={() => saveText(`${verdict.record}.verdict.json`, JSON.stringify(verdict))}>
    <Icon name="save" />{m.save_verdict()}
  </button>
</p>

<style>
  .headline {
    gap: var(--s-2) var(--s-3);
    font: 600 var(--text-4) / 1.35 var(--font-display);
  }
</style>
