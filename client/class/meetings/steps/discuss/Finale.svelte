<script lang="ts">
  import type { BattlesResult } from '#shared/class/marks/battles-result.ts';
  import { m } from '#messages';
  import { conceptWords } from '#client/ui/words/by-id.ts';

  /** The projector's view until the first vote. It shows the battles' result, but no rule that gives the vote away. */
  let {
    score = null,
    needWork = [],
    title = m.plan_discuss(),
    note = m.discuss_coming(),
  }: Partial<BattlesResult> & { title?: string | undefined; note?: string } = $props();

  const most = $derived(needWork[0]?.students ?? 1);
  const verdict = ({ blue, red }: Record<'blue' | 'red', number>): string =>
    blue > red ? m.finale_won() : blue < red ? m.finale_lost() : m.finale_drawn();
</script>

<div class={['finale on-valley', { won: score && score.blue > score.red }]}>
  {#if score && score.blue + score.red > 0}
    <p>{verdict(score)}</p>
    <h1>{m.wall_score_class(score)} <span>{m.wall_score_red(score)}</span></h1>
  {:else}
    <h1>{title}</h1>
  {/if}
  {#if needWork.length > 0}
    <section>
      <h2>{m.finale_missed()}</h2>
      {#each needWork as { concept, students } (concept)}
        <p class="spread" style:--share="{(100 * students) / most}%">
          <b>{conceptWords(concept)}</b>{m.finale_students({ count: students })}
        </p>
      {/each}
    </section>
  {:else}
    <p>{note}</p>
  {/if}
</div>

<style>
  .finale {
    display: grid;
    place-content: center;
    gap: 0.3em;
    font-size: min(5.5vh, 3.2vw);
    text-align: center;
  }
  .won {
    background: linear-gradient(to top, #8d7f93, #3b4c78 45%, var(--valley));
  }
  h1 {
    font: 700 2.1em / 1.2 var(--font-display);
  }
  span {
    color: var(--red-on-valley);
  }
  section {
    display: grid;
    gap: 0.5em;
    min-width: 18em;
    margin-top: 0.8em;
    padding: 0.6em 1em 1em;
    border-radius: 0.3em;
    background: var(--paper);
    color: var(--ink);
  }
  h2 {
    font: 400 0.8em / 1.3 var(--font-body);
  }
  section p {
    padding-bottom: 0.35em;
    background: linear-gradient(var(--valley-line) 0 0) 0 100% / var(--share) 0.25em no-repeat;
  }
</style>
