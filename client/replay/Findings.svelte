<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import Fold from '../parts/Fold.svelte';
  import { viewerProtocol } from '../protocol.ts';

  import type { ReplayedGame } from './game.svelte.ts';
  import type { FullSession } from './open-session.ts';
  import PlanPanel from './PlanPanel.svelte';
  import { showThere, type Playhead } from './playhead.svelte.ts';
  import VerdictPanel from './VerdictPanel.svelte';

  /** What the whole game shows: the verdict and its reasons, the turning points, and three takeaways. */
  let { game, session, head }: { game: ReplayedGame; session: FullSession; head: Playhead } = $props();

  const Why = viewerProtocol().replay?.Why ?? VerdictPanel;
  const cast = castHere();
</script>

{#if game.verdict !== null && game.account !== null}
  {@const { verdict } = game}
  {@const lines = game.part.takeaways(session.index, game.account)}
  <Fold level={2} heading={m.talk_stops()}>
    <ol>
      {#each game.stops('all') as { seq, words }, i (i)}
        <li>
          <button class="bare-button" aria-current={seq === head.seq && 'step'} onclick={() => showThere(head, seq)}>
            {cast.sentence(words(cast))}
          </button>
        </li>
      {/each}
    </ol>
  </Fold>
  {#if game.followsPlan}<PlanPanel {game} {head} />{:else}<Why {session} {verdict} {head} />{/if}
  {#if lines.length > 0}
    <section class="card stack-3 pad-4-5" aria-labelledby="take-heading">
      <h2 id="take-heading" class="heading-5">{m.take_heading()}</h2>
      <ul class="stack-2">
        {#each lines as line (line)}<li>{line}</li>{/each}
      </ul>
    </section>
  {/if}
{:else if game.failed}
  <p role="alert">{m.replay_judge_failed()}</p>
{:else}
  <p class="eyebrow" role="status">{m.judging_short()}</p>
{/if}

<style>
  ol,
  ul {
    padding-left: 1.8rem;
    list-style: revert;
  }
  button {
    min-height: var(--touch);
    padding: var(--s-1) 0;
    color: var(--ink);
    font: inherit;
    text-align: left;
  }
  button:hover,
  [aria-current='step'] {
    text-decoration: underline;
  }
</style>
