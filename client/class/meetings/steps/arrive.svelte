<script lang="ts" module>
  import { m } from '#messages';
  import WallCode from '../projector/WallCode.svelte';
  import StepLayout from '../rooms/StepLayout.svelte';
  import WhoIsHere from './arrive/WhoIsHere.svelte';
  import type { StepPanelProps, ProjectorProps, StepInfo } from './step-views.ts';
  import CodePlate from '#client/game/room/joining/CodePlate.svelte';

  export const info: StepInfo<'arrive'> = {
    about: m.plan_about_arrive,
    blank: () => ({ kind: 'arrive', minutes: 3 }),
    notes({ opening }, { meeting, joining }) {
      const first =
        joining === 'nobody' ? m.notes_arrive_sign_in : joining === 'no-pin' ? m.notes_arrive_say : m.notes_arrive_pin;
      const greeting = meeting === 1 ? first : m.notes_arrive_again;
      return { goal: m.notes_arrive_goal, say: () => greeting({ opening: opening() }), tip: m.notes_arrive_tip };
    },
    start: m.plan_arrive,
    showsCode: true,
  };

  export { projector };
</script>

<script lang="ts">
  /** An arrival in a meeting that has begun. Before that, the dashboard shows `NewMeeting` instead. */
  let { model, view, onroom, notes }: StepPanelProps<'arrive'> = $props();
</script>

<StepLayout {model} {view} {onroom} aside={notes}>
  <CodePlate code={view.code} of="class" share lan={view.lan} level={2} />
  <WhoIsHere {model} {view} />
</StepLayout>

{#snippet projector({ view }: ProjectorProps<'arrive'>)}<WallCode {view} />{/snippet}
