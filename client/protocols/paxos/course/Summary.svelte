<script lang="ts">
  import { onMount } from 'svelte';
  import { friendsSettings } from '#shared/engine/room/battle.ts';
  import { outline } from '#shared/protocols/paxos/outline.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import PlayButton from '#client/learning/lessons/PlayButton.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import PrintButton from '#client/ui/parts/PrintButton.svelte';

  /** All of Paxos, in both vocabularies at once. So its messages are the same with Textbook terms on. */
  const ROWS = [
    [m.compare_prepare, m.compare_prepare_story, m.compare_prepare_book],
    [m.compare_promise, m.compare_promise_story, m.compare_promise_book],
    [m.compare_accept, m.compare_accept_story, m.compare_accept_book],
    [m.compare_accepted, m.compare_accepted_story, m.compare_accepted_book],
    [m.compare_learn, m.compare_learn_story, m.compare_learn_book],
    [m.compare_safety, m.compare_safety_story, m.compare_safety_book],
    [m.compare_liveness, m.compare_liveness_story, m.compare_liveness_book],
  ] as const;

  onMount(() => progress.finish('summary'));
</script>

<article class="page-body medium stack-3 one-column">
  <div class="spread">
    <h1 class="heading-5">{m.course_item_summary()}</h1>
    <div class="screen-only"><PrintButton /></div>
  </div>
  <table>
    <thead>
      <tr>
        <th scope="col">{m.compare_story()}</th>
        <th scope="col">{m.compare_book()}</th>
      </tr>
    </thead>
    <tbody>
      {#each ROWS as [name, story, book] (name)}
        <tr>
          <td class="muted">{story()}</td>
          <td><b>{name()}</b> {book()}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  <div class="onward stack-1 screen-only">
    <PlayButton seat="P1" settings={() => friendsSettings(outline)}><Icon name="play" />{m.sale_play()}</PlayButton>
    <NextInCourse after="summary" primary={false} />
  </div>
</article>

<style>
  article {
    padding-block: var(--s-3);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  th,
  td {
    padding: var(--s-2) var(--s-3) var(--s-2) 0;
    border-bottom: 1px solid var(--edge);
    line-height: 1.3;
    text-align: start;
    vertical-align: top;
    break-inside: avoid;
  }
  th:first-child {
    width: 42%;
  }
  .onward {
    max-width: 28rem;
  }
  @media (max-width: 36rem) {
    td {
      padding-right: var(--s-2);
      font-size: var(--text-2);
    }
  }
</style>
