<script lang="ts" module>
  import { m } from '#messages';
  import RoomsBoard from '../rooms/RoomsBoard.svelte';
  import FlagBox from './FlagBox.svelte';
  import { gameWarnings } from './game-warnings.ts';
  import type { StepPanelProps, EditorProps, ProjectorProps, StepInfo } from './step-views.ts';
  import WallBattles from './WallBattles.svelte';
  import CodePlate from '#client/game/room/joining/CodePlate.svelte';

  export const info: StepInfo<'battles'> = {
    about: m.plan_about_battles,
    summary: ({ story }) => (story ? m.plan_battles_story() : m.plan_battles_words()),
    blank: () => ({ kind: 'battles', minutes: 15, sets: true }),
    name: ({ story }) => story && m.plan_story(),
    start: m.plan_next_battles,
    ...gameWarnings,
  };

  export { editor, projector };
</script>

<script lang="ts">
  let { model, view, step, onroom }: StepPanelProps<'battles'> = $props();
</script>

<RoomsBoard {model} {view} {onroom} heading={info.name?.(step)} goesOn>
  {#snippet empty()}
    <p>{m.now_battles_wait()}</p>
    <CodePlate code={view.code} of="class" share lan={view.lan} level={2} />
  {/snippet}
</RoomsBoard>

{#snippet projector(props: ProjectorProps<'battles'>)}<WallBattles {...props} />{/snippet}

{#snippet editor({ step, onchange }: EditorProps<'battles'>)}
  <FlagBox {step} flag="story" label={m.plan_battles_begin_story()} {onchange} />
  <FlagBox {step} flag="optional" label={m.plan_optional()} {onchange} />
{/snippet}
