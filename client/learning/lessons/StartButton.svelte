<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import type { Lesson } from '#shared/learning/lessons/lesson.ts';
  import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
  import { loadWithRetry } from '../../platform/browser/late-page.svelte.ts';
  import { playableProtocols } from '../../protocol.ts';
  import PlayButton from './PlayButton.svelte';

  interface Props {
    lesson: Lesson;
    /** Null selects the recommended role. */
    role?: LessonRole | null;
    own?: boolean;
    children: Snippet;
  }
  let { lesson, role = null, own = false, children }: Props = $props();

  const protocols = playableProtocols();
  const seat = $derived(role ?? lesson.seats[0] ?? 'red');

  async function settings() {
    return lessonRoomSettings(await loadWithRetry(() => protocolIn(protocols, lesson).live.load()), lesson, own);
  }
</script>

<PlayButton seat={seat === 'red' ? null : seat} {settings} {children} />
