<script lang="ts">
  import type { Verdict } from '../../../shared/game/verdict.ts';
  import { remarksAt } from '../../../shared/replay/talking-point.ts';
  import { pagePartOf } from '../../protocols.ts';
  import type { FullSession } from '../open-session.ts';

  /** What has just happened in the presented game. It is the same on the wall, the desk and each phone. It inherits its font size. */
  interface Props {
    session: FullSession;
    verdict: Verdict;
    /** The replay's position. */
    seq: number;
  }
  let { session, verdict, seq }: Props = $props();

  const part = $derived(pagePartOf(session.index.header, 'replay'));
  const stops = $derived(part.remarks?.(session.index, verdict) ?? part.tour(session.index, verdict));
</script>

<div class="talk">
  {#each remarksAt(stops, seq) as stop (stop)}<p>{stop.words()}</p>{/each}
</div>

<style>
  .talk {
    display: grid;
    gap: 0.3em;
    font-weight: 700;
    text-wrap: balance;
  }
  p {
    line-height: 1.25;
  }
  /* A sentence may begin with a seat. */
  p::first-letter {
    text-transform: uppercase;
  }
</style>
