<script lang="ts" module>
  import RoomsBoard from '../rooms/RoomsBoard.svelte';
  import { m } from '#messages';
  import { lessonTitleById } from '../lessons/lesson-choices.ts';
  import { gameWarnings } from './game-warnings.ts';
  import PlayEditor from './PlayEditor.svelte';
  import type { StepPanelProps, EditorProps, ProjectorProps, StepInfo } from './step-views.ts';
  import WallGame from './WallGame.svelte';

  export const info: StepInfo<'play'> = {
    about: m.plan_about_play,
    summary: ({ lesson, settings }, { lessons }, protocol) => {
      if (settings !== undefined) return m.plan_play_own();
      if (lesson === undefined) return m.plan_play_free();
      return lesson === null ? m.plan_play_all() : lessonTitleById([protocol], lesson, lessons);
    },
    blank: () => ({ kind: 'play', minutes: 10, lesson: null }),
    start: m.plan_next_play,
    ...gameWarnings,
  };

  export { projector, editor };
</script>

<script lang="ts">
  let { model, view, onroom }: StepPanelProps<'play'> = $props();

  const phases = $derived(view.rooms.map((code) => model.rooms.get(code)?.view?.phase));
  const isOver = $derived(!phases.includes('playing') && phases.includes('over'));
  const { at } = $derived(view.agenda);
</script>

<RoomsBoard {model} {view} {onroom}>
  {#if isOver}
    <div class="line-2 spread">
      <p role="status">{m.now_play_over()}</p>
      <button class="button" onclick={() => void model.teach({ type: 'go', from: at, to: at })}>
        {m.now_play_again()}
      </button>
    </div>
  {/if}
</RoomsBoard>

{#snippet projector(props: ProjectorProps<'play'>)}<WallGame {...props} />{/snippet}

{#snippet editor(props: EditorProps<'play'>)}<PlayEditor {...props} />{/snippet}
