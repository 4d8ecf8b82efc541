<script lang="ts">
  import { digestOf } from '../../../../shared/class/plan-edits.ts';
  import { minutesOf, preparedPlans, PLANS, type Step } from '../../../../shared/class/model/plan.ts';
  import { protocolIdOf, protocolIn } from '../../../../shared/engine/game/protocol-id.ts';
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { classProtocols } from '../../model/class-protocols.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { newId } from '../../../platform/net/new-id.ts';
  import Dialog from '../../../ui/parts/Dialog.svelte';

  /** Chooses the meeting's protocol and a prepared plan, before the meeting begins. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const protocols = classProtocols();
  const { steps, previous } = $derived(view.agenda);
  const protocol = $derived(protocolIdOf(view.settings.room));
  const plansOf = (id: string) => preparedPlans(protocolIn(protocols, { protocol: id }).outline);
  const plans = $derived(plansOf(protocol));
  const sequel = $derived(protocolIn(protocols, { protocol }).lecture?.sequel);
  const longest = $derived(Math.max(...plans.map(minutesOf)));
  /** The choice that waits for confirmation. */
  let asked = $state.raw<(() => void) | null>(null);

  const contentOf = (step: Step): string => JSON.stringify({ ...step, id: undefined, minutes: undefined });
  const isCurrent = (plan: readonly Step[]): boolean =>
    plan.length === steps.length &&
    steps.every((step, i) => step.minutes === plan[i]?.minutes && contentOf(step) === contentOf(plan[i]));

  function choose(plan: readonly Step[], id = protocol): void {
    if (id === protocol && isCurrent(plan)) return;
    const replaces = digestOf(steps);
    function replace(): void {
      asked = null;
      const fresh = plan.map((step) => ({ ...step, id: newId() }));
      void model.teach({ type: 'set-steps', steps: fresh, replaces, ...(id !== protocol && { protocol: id }) });
    }
    const kept = new Set([...Object.values(PLANS), ...plans, sequel?.steps() ?? []].flat().map(contentOf));
    if (steps.every((step) => kept.has(contentOf(step)))) replace();
    else asked = replace;
  }

  /** Takes the other protocol's plan of the same length, or else its shortest. */
  function chooseProtocol(id: string): void {
    const offered = plansOf(id);
    const plan = offered.find((one) => minutesOf(one) === minutesOf(steps)) ?? offered[0];
    if (id !== protocol && plan !== undefined) choose(plan, id);
  }
</script>

{#snippet option(words: string, chosen: boolean, onclick: () => void)}
  <button class="toggle" aria-pressed={chosen} {onclick}>{words}</button>
{/snippet}

<div class="wrap-0-3" role="group" aria-label={m.plan_protocol()}>
  {#each protocols as { outline: { id }, cast } (id)}
    {@render option(cast.title(), id === protocol, () => chooseProtocol(id))}
  {/each}
</div>
<div class="wrap-0-3" role="group" aria-label={m.plan_length()}>
  {#each plans as plan (plan)}
    {@const length = minutesOf(plan)}
    {@const minutes = length === longest ? m.lesson_minutes({ minutes: length }) : `${length}`}
    {@render option(length === 0 ? m.plan_free() : minutes, isCurrent(plan), () => choose(plan))}
  {/each}
  {#if sequel}{@render option(sequel.title(), isCurrent(sequel.steps()), () => choose(sequel.steps()))}{/if}
  {#if previous !== null}{@render option(m.plan_previous(), isCurrent(previous), () => choose(previous))}{/if}
</div>
{#if asked !== null}
  <Dialog title={m.plan_replace_title()} close={m.plan_replace_keep()} onclose={() => (asked = null)}>
    <p>{m.plan_replace_words()}</p>
    <p><button class="button" onclick={asked}>{m.plan_replace()}</button></p>
  </Dialog>
{/if}
