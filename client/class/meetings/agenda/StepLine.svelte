<script lang="ts">
  import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
  import Markdown from '#client/ui/parts/markdown/Markdown.svelte';
  import { stepViewsOf } from '../steps/table.ts';

  /** A line about a step. It may quote the instructor's own slide or question, whose formulas are then typeset. */
  let { step, text }: { step: MeetingStep | undefined; text: string } = $props();

  const isRich = $derived(
    step !== undefined &&
      stepViewsOf(step)
        .material(step)
        .some(({ rich }) => rich),
  );
</script>

{#if isRich}<Markdown {text} rich inline />{:else}<bdi>{text}</bdi>{/if}
