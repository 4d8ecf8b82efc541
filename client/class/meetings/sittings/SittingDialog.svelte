<script lang="ts">
  import type { Section } from '#shared/class/base/sections.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import { hasHeldMeeting, meetingDue, ownSections } from '../../people/sections/sections.ts';

  /** Asks which section is meeting if the instructor moves on without saying. Their command is sent after they answer. */
  let { model, view }: DashboardProps = $props();

  const uid = $props.id();
  let isSending = $state(false);

  // The question may have been answered on another page.
  $effect(() => {
    if (!model.needsSitting && !isSending) model.resume?.(false);
  });

  async function choose(section: Section | null): Promise<void> {
    if (isSending) return;
    isSending = true;
    const sitting = view.sittings?.length ?? view.meeting;
    const { sittings = [] } = view;
    // The meeting may be waiting for another section, while this one has already held it.
    const isAhead =
      sittings.at(-1)?.unconfirmed === 'prepared' &&
      section !== null &&
      hasHeldMeeting(sittings, { meeting: view.meeting, section });
    const refusal = await model.teach(
      model.may('co-instructor') && !isAhead
        ? { type: 'label-sitting', sitting, section }
        : {
            type: 'hold-meeting',
            from: sitting,
            meeting: isAhead ? meetingDue(sittings, section) : view.meeting,
            section,
          },
    );
    model.resume?.(refusal === null);
    isSending = false;
  }
</script>

{#if model.resume}
  <Dialog title={m.sitting_who()} low onclose={() => model.resume?.(false)}>
    <div class="wrap-2 breaks" role="group" aria-label={m.section_heading()} aria-describedby="{uid}-section">
      {#each ownSections(view) as section (section)}
        <button class="button" translate="no" onclick={() => void choose(section)}><bdi>{section}</bdi></button>
      {/each}
    </div>
    <p class="small muted" id="{uid}-section">{m.sitting_section_words()}</p>
    <div class="ruled">
      <button class="button" aria-describedby="{uid}-whole" onclick={() => void choose(null)}>
        {m.section_whole()}
      </button>
    </div>
    <p class="small muted" id="{uid}-whole">{m.sitting_whole_words()}</p>
  </Dialog>
{/if}
