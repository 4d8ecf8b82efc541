<script lang="ts">
  import { pseudocode } from '#client/platform/browser/pseudocode.svelte.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import GlossaryTable from '../lessons/GlossaryTable.svelte';
  import RuleCard from '../lessons/RuleCard.svelte';
  import type { DeskModel } from './desk-model.svelte.ts';
  import type { DeskGuidance } from './guidance.svelte.ts';
  import { coachWords } from './line.ts';
  import Rules from './Rules.svelte';

  /** The drawer of rules: the seat's own, the switch for the pseudocode, and the glossary. */
  let { model, guidance }: { model: DeskModel; guidance: DeskGuidance } = $props();

  const { play, isPaxos } = $derived(model);
</script>

{#if model.props.lesson || !isPaxos}
  <RuleCard {play} />
{:else}
  <Rules prompt={model.prompt} warned={model.submission.objection?.rule} />
{/if}
{#if guidance.isCoachable}<p class="muted">{coachWords(play.header)}</p>{/if}
{#if play.header.level !== 'exam' && isPaxos}
  <label class="option tap-line">
    <input class="small-tick-box" type="checkbox" bind:checked={pseudocode.shown} />{m.line_show()}
  </label>
{/if}
<Fold heading={m.glossary_title()}><GlossaryTable /></Fold>
