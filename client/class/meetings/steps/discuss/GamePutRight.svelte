<script lang="ts">
  import { untrack } from 'svelte';
  import type { Origin } from '#shared/class/meetings/discussion/discussion.ts';
  import { playableProtocols } from '#client/protocol.ts';
  import type { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
  import PutRight from '#client/replay/viewer/PutRight.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import WithViewer from '#client/ui/parts/WithViewer.svelte';
  import { originWords } from '#client/ui/words/discussion.ts';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import { openClassGame, openGamePutRight } from '#client/class/base/open-class-game.ts';

  /** The game that a debrief's question came from, without names. It fills its container. Another game creates a new component. */
  let { model, origin }: { model: ClassModel; origin: Omit<Origin, 'students'> } = $props();

  const protocols = playableProtocols();
  const { session, seq, seat, what, rule } = untrack(() => origin);
  const open = untrack(() => (model.view?.role === 'student' ? openGamePutRight : openClassGame));
</script>

<Later part={async () => ({ default: await open(protocols, model, session) })}>
  {#snippet children(game: ReplayedGame)}
    <WithViewer of={game.setting}>
      <PutRight
        {game}
        focus={{ seat, seq: seq + 1 }}
        isInRecord={what !== 'stopped'}
        words={originWords({ what, rule, similar: false })}
      />
    </WithViewer>
  {/snippet}
</Later>
