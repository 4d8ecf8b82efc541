<script lang="ts">
  import type { Lesson } from '../../shared/lessons/lesson.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import StartButton from './StartButton.svelte';

  /** Starts the first lesson with one click, for a solo visitor who is new to Paxos. */
  interface Props {
    name: string;
    /** The visitor has a room code, so others are waiting. The solo start is then not the main button. */
    hasCode: boolean;
  }
  let { name, hasCode }: Props = $props();

  // Loaded on demand: the lessons are large, and many visitors of this page do not need them.
  async function first(): Promise<Lesson | null> {
    const { LADDER } = await import('../../shared/lessons/ladder.ts');
    return LADDER[0] ?? null;
  }
</script>

<div class="start line-2">
  <StartButton lesson={first} {name} primary={!hasCode}>
    <Icon name="play" />{hasCode ? m.home_start_alone() : m.home_start_button()}
  </StartButton>
  <a class="button plain" href="/lessons">{m.home_lessons()}</a>
</div>

<style>
  .start > :global(.main-button) {
    flex: 1 1 auto;
    min-height: 3.5rem;
    padding: 0 var(--s-3);
  }
  a {
    padding: 0;
    text-decoration: underline;
    text-underline-offset: 4px;
  }
</style>
