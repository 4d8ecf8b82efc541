<script lang="ts" module>
  import { LOCATED } from '../../shared/protocols.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import Part from '../parts/Part.svelte';
  import { protocolOfPuzzle } from '../../shared/puzzles/puzzles.ts';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const warmUp: StepViews<'warm-up'> = {
    name: m.plan_warm_up,
    about: m.plan_about_warm_up,
    summary: () => m.plan_warm_up_words(),
    blank: () => ({ kind: 'warm-up', minutes: 5 }),
    notes: ({ notes }) => notes['warm-up'],
    start: m.plan_next_warm_up,
    backWarning: ({ view }) => (view.warmUp.solved > 0 ? m.plan_back_warm_up() : ''),
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ model, view }: DashboardProps<'warm-up'>)}
  <Later part={() => import('./warm-up/WarmUpNow.svelte')}>
    {#snippet children(WarmUpNow)}<WarmUpNow {model} {view} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ view }: ProjectorProps<'warm-up'>)}
  <Later part={() => import('./warm-up/WallWarmUp.svelte')}>
    {#snippet children(WallWarmUp)}<WallWarmUp {view} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ model, view, notices }: PhoneProps)}
  {@render notices()}{#if view.warmUp !== null}{@const { puzzle, moves } = view.warmUp}
    <Later part={() => import('../class/PuzzleTask.svelte')}>
      {#snippet children(PuzzleTask)}
        <Part of={{ protocol: protocolOfPuzzle(LOCATED, puzzle).outline.id }} name="puzzles">
          {#snippet children(kit)}<PuzzleTask
              {kit}
              id={puzzle}
              owner="{view.code}/{view.student}"
              eyebrow={m.plan_warm_up()}
              solved={moves !== null}
              send={model.study}
            />{/snippet}
        </Part>
      {/snippet}
    </Later>{/if}
{/snippet}
