<script lang="ts">
  import type { LessonNote } from '../../../shared/room/settings.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Later from '../../parts/Later.svelte';
  import Fold from '../../parts/Fold.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import { titleIn } from '../lessons/lesson-titles.ts';

  interface Props {
    model: ClassModel;
    view: DeskView;
    /** The rooms that the lesson is chosen for. */
    targets: readonly RoomCardModel[];
    everywhere: boolean;
  }
  let { model, view, targets, everywhere }: Props = $props();

  const playing = $derived(targets.filter(({ model: room }) => room.view?.phase === 'playing').length);
  /** The current lesson. For several rooms it is the first room's, as with the other settings. */
  const now = $derived<LessonNote | undefined>(
    everywhere ? view.settings.room.lesson : targets[0]?.model.view?.settings?.lesson,
  );
</script>

<Fold heading={m.desk_lesson()} beside={now === undefined ? m.desk_lesson_none() : titleIn(now)}>
  <div class="stack-5">
    {#if playing > 0}
      <p>{m.board_settings_on({ count: playing })}</p>
    {:else}
      {#key targets.map(({ code }) => code).join()}
        <Later part={() => import('./LessonChoice.svelte')}>
          {#snippet children(LessonChoice)}
            <LessonChoice {model} {view} {targets} {everywhere} {now} />
          {/snippet}
        </Later>
      {/key}
    {/if}
    <Later part={() => import('../lessons/ClassLessons.svelte')}>
      {#snippet children(ClassLessons)}<ClassLessons {model} {view} />{/snippet}
    </Later>
  </div>
</Fold>
