<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import { m } from '#messages';
  import { terms } from '../../platform/i18n/terms.svelte.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import Said from '../../ui/parts/Said.svelte';
  import SeatPicture from './SeatPicture.svelte';

  /** Introduces a lesson's starting situation, without revealing the outcome. */
  interface Props {
    lesson: LessonForPlayers;
    role: LessonRole | null;
    heading: Snippet;
    /** Shown beside the lesson's duration. */
    chips?: Snippet;
    children: Snippet;
    below?: Snippet;
  }
  let { lesson, role, heading, chips, children, below }: Props = $props();

  const protocols = offeredProtocols();
</script>

<article class="page-body readable stack-4 one-column">
  <header class="spread">
    {@render heading()}
    <p class="line-2 screen-only">
      <span class="chip">{m.lesson_minutes({ minutes: lesson.minutes })}</span>
      {@render chips?.()}
    </p>
  </header>
  <div class="story card">
    <SeatPicture setting={lesson} {role} />
    {#each lesson.before as paragraph, i (i)}
      <p><Said text={paragraph} /></p>
    {/each}
  </div>
  {@render children()}
  <div class="small muted stack-1 screen-only">
    {#each protocolIn(protocols, lesson).cast.key(lesson, terms.textbook) as words (words)}<p>{words}</p>{/each}
  </div>
  {@render below?.()}
</article>

<style>
  header {
    align-items: end;
    gap: var(--s-1) var(--s-4);
  }
  .story p {
    margin: 0 var(--s-4);
    padding: var(--s-3) 0;
    font-size: var(--text-3);
    line-height: 1.5;
  }
  .story p + p {
    border-top: 1px solid var(--edge);
  }
  @media print {
    article {
      display: block;
      max-width: none;
      padding: 0;
      font-size: var(--text-1);
    }
    .story {
      margin: 3mm 0;
    }
    .story p {
      margin: 0 3mm;
      padding: 1.5mm 0;
      font-size: var(--text-1);
      line-height: 1.4;
    }
  }
</style>
