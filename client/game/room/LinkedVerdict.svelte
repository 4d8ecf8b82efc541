<script lang="ts">
  import type { Verdict } from '../../../shared/engine/game/verdict.ts';
  import type { RoomView } from '../../../shared/wire/room-view.ts';
  import { goToReplay } from '../../platform/browser/navigation.ts';
  import VerdictSheet from '../../replay/viewer/VerdictSheet.svelte';
  import { offerGoTo } from '../../ui/parts/event-target.ts';
  import type { Story } from '../../replay/viewer/story.ts';
  import { openReplay, replayOpener } from './open-replay.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';

  /** The verdict. Its events link to the replay if the user may have the record. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    verdict: Verdict;
    story: Story;
  }
  let { model, view, verdict, story }: Props = $props();

  let error = $state<string | null>(null);

  // svelte-ignore state_referenced_locally (once it is released, this is another component)
  if (view.record) {
    offerGoTo((seq) => {
      const go = replayOpener(model, (id) => goToReplay(id, seq), seq);
      void openReplay(model, view, go).then((why) => (error = why));
    });
  }
</script>

<div class="stack-3"><VerdictSheet {verdict} told={story} under={3} /></div>
{#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
