<script lang="ts">
  import { minutesOf, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import Markdown from '#client/ui/parts/markdown/Markdown.svelte';
  import { classProtocols, loadedProtocolOf } from '../../base/class-protocols.ts';
  import { titleOf, stepViewsOf } from '../steps/table.ts';
  import StepLine from './StepLine.svelte';

  /** An agenda to read. A step with slides or the instructor's own questions unfolds to show them. */
  let { view }: { view: DashboardView } = $props();

  const protocols = classProtocols();
  const protocol = $derived(loadedProtocolOf(protocols, view.settings.room));
  const { steps } = $derived(view.agenda);
  /** Which steps are unfolded. A briefing's boards are drawn only while its step is. */
  const unfolded = $state<Record<string, boolean>>({});
</script>

{#snippet heading(step: MeetingStep)}
  {#if step.minutes !== null}
    <span class="minutes small muted">
      {m.plan_edit_length({ minutes: step.minutes })}
    </span>
  {/if}
  <b><bdi>{titleOf(step)}</bdi></b>
  <br /><span class="small muted"><StepLine {step} text={stepViewsOf(step).summary(step, view, protocol)} /></span>
{/snippet}

<div class="card pad-4 stack-2 breaks">
  <ol aria-label={m.plan_title()}>
    {#each steps as step (step.id)}
      {const { contents } = $derived(stepViewsOf(step))}
      {const material = $derived(stepViewsOf(step).material(step))}
      <li class="ruled">
        {#if !contents && material.length === 0}
          {@render heading(step)}
        {:else}
          <details bind:open={unfolded[step.id]}>
            <summary>{@render heading(step)}</summary>
            {#if contents && unfolded[step.id]}{@render contents({ view, protocol, step })}{/if}
            <div class="stack-2">
              {#each material as { text, rich = false, options = [], answer }, at (at)}
                <div class="framed pad-4 stack-2">
                  <Markdown {text} {rich} />
                  {#each options as option, i (i)}
                    <div class="line-2">
                      <Markdown text={option} {rich} />
                      {#if i === answer}<span class="chip">{m.meetings_answer()}</span>{/if}
                    </div>
                  {/each}
                </div>
              {/each}
            </div>
          </details>
        {/if}
      </li>
    {/each}
  </ol>
  {#if minutesOf(steps) > 0}<p class="small bold">{m.plan_edit_total({ minutes: minutesOf(steps) })}</p>{/if}
</div>

<style>
  li:first-child {
    border: 0;
  }
  summary {
    cursor: pointer;
  }
  .minutes {
    float: right;
  }
</style>
