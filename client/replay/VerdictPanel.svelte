<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Verdict } from '../../shared/game/verdict.ts';
  import { m } from '../i18n/generated/messages.js';
  import VerdictSheet from './VerdictSheet.svelte';
  import { offerGoTo } from '../parts/event-target.ts';
  import Soon from '../parts/Soon.svelte';
  import type { FullSession } from './open-session.ts';
  import { showThere, type Playhead } from './playhead.svelte.ts';

  /** The judge's verdict on the whole session. Each event in it, and in `children`, links to its moment in the replay. */
  interface Props {
    session: FullSession;
    verdict: Verdict;
    head: Playhead;
    children?: Snippet;
  }
  let { session, verdict, head, children }: Props = $props();

  offerGoTo((seq) => showThere(head, seq));
</script>

<section class="card stack-3 pad-4-5" aria-labelledby="why-heading">
  <h2 class="heading-5" id="why-heading">{m.why_heading()}</h2>
  <Soon>
    <VerdictSheet {verdict} index={session.index} under={2} />
  </Soon>
</section>
{@render children?.()}
