<script lang="ts">
  import { digestOf } from '#shared/class/base/digest.ts';
  import type { ClassNeed } from '#shared/class/marks/standings/class-needs.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { conceptsOf } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { keepFocusNear } from '#client/platform/browser/keep-focus.ts';
  import { newId } from '#client/platform/net/new-id.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { listed } from '#client/ui/words/text.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { currentKey } from '../../meetings/meeting-list.ts';
  import { conceptsToOpenWith, withOpeningDiscussions } from './opening-discussions.ts';

  /** Opens a meeting with discussions of what the class needs most, or says that it has them. `view` is as at that meeting. */
  let { model, view, needs }: DashboardProps & { needs: readonly ClassNeed[] } = $props();

  const protocols = offeredProtocols();
  const { meeting } = $derived(view);
  const { steps } = $derived(view.agenda);
  const offered = $derived(conceptsOf(protocolIn(protocols, view.settings.room).outline));
  const weakest = $derived(needs.map((need) => need.concept).filter((one) => offered.includes(one)));
  const openers = $derived(conceptsToOpenWith(steps, weakest));
  const discussed = $derived(weakest.filter((one) => steps.some((step) => 'concept' in step && step.concept === one)));
  const [concept] = $derived(openers.map(conceptWords));

  function addDiscussions({ detail, currentTarget }: MouseEvent & { currentTarget: HTMLElement }): void {
    if (detail > 1) return;
    keepFocusNear(currentTarget);
    const target = { meeting: currentKey(view), replaces: digestOf(steps) };
    void model.teach({ type: 'set-steps', ...target, steps: withOpeningDiscussions(steps, openers, newId) });
  }
</script>

{#if concept !== undefined && model.may('co-instructor')}
  <button class="button breaks" onclick={addDiscussions}>
    {openers.length === 1 ? m.term_open_with_one({ meeting, concept }) : m.term_open_with_two({ meeting })}
  </button>
{/if}
<span class="small muted no-gap" role="status">
  {concept === undefined && discussed.length > 0
    ? m.term_opens_with({ meeting, concepts: listed(discussed.map(conceptWords)) })
    : ''}
</span>
