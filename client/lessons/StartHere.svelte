<script lang="ts">
  import type { Lesson } from '../../shared/lessons/lesson.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import StartButton from './StartButton.svelte';

  /** For one who comes alone and has never heard of Paxos: one click, and the first lesson is on. */
  interface Props {
    name: string;
    /** Others wait for whoever has one: this is not their way. */
    hasCode: boolean;
  }
  let { name, hasCode }: Props = $props();

  // The lessons are long, and this page is opened by many who come for something else.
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
