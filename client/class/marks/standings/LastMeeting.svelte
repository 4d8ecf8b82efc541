<script lang="ts">
  import { digestOf } from '#shared/class/base/digest.ts';
  import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { conceptsOf } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { newId } from '#client/platform/net/new-id.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import NeedList from './NeedList.svelte';
  import { watchStandings } from './standings.svelte.ts';
  import { currentKey } from '../../meetings/meeting-list.ts';
  import { conceptsToOpenWith, withOpeningDiscussions } from './opening-discussions.ts';

  /** What the class still needs after `meeting`, for the page of a later one that hasn't begun. `view` is as at that one. */
  let { model, view, meeting, section }: DashboardProps & { meeting: number; section?: string | null } = $props();

  const protocols = offeredProtocols();
  const uid = $props.id();
  const fetched = watchStandings(() => ({ model, view, scope: { meeting }, section }));
  const needs = $derived(classNeeds(protocols, fetched.answer?.standings ?? {}));
  const { steps } = $derived(view.agenda);
  const offered = $derived(conceptsOf(protocolIn(protocols, view.settings.room).outline));
  const weakest = $derived(needs.map(({ concept }) => concept).filter((concept) => offered.includes(concept)));
  const openers = $derived(conceptsToOpenWith(steps, weakest));
  const [first, second] = $derived(openers.map(conceptWords));

  function addDiscussions({ detail }: MouseEvent): void {
    if (detail > 1) return;
    const target = { meeting: currentKey(view), replaces: digestOf(steps) };
    void model.teach({ type: 'set-steps', ...target, steps: withOpeningDiscussions(steps, openers, newId) });
  }
</script>

{#if needs.length > 0}
  <section class="card pad-4 stack-2" aria-labelledby={uid}>
    <h2 class="heading-4" id={uid}>{m.term_still_needed({ meeting })}</h2>
    <NeedList {needs} />
    {#if first !== undefined && model.may('co-instructor')}
      <p>
        <button class="button breaks" onclick={addDiscussions}>
          {second === undefined ? m.term_open_with_one({ first }) : m.term_open_with_two({ first, second })}
        </button>
      </p>
    {/if}
  </section>
{/if}
