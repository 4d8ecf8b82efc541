<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import NextSitting from './NextSitting.svelte';
  import { meetingTitle } from './meeting-list.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  interface Props {
    model: Pick<ClassModel, 'teach' | 'may'>;
    view: DeskView;
  }
  let { model, view }: Props = $props();

  const uid = $props.id();
  const next = $derived(view.meetings[view.meeting]);
</script>

{#if view.sittings}
  <NextSitting {model} {view} />
{:else}
  <div class="card line-1-2 pad-4">
    <p id={uid} style:flex="1 1 20rem">
      {m.term_next_words({ meeting: view.meeting })}{sentenceGap()}{#if next}<b class="breaks">
          {m.term_next_is({ title: meetingTitle(view, next) })}
        </b>{/if}
    </p>
    <SureButton
      sure={m.term_next_sure({ meeting: view.meeting })}
      describedby={uid}
      onsure={() => void model.teach({ type: 'next-meeting', from: view.meeting })}
    >
      {m.term_end()}
    </SureButton>
  </div>
{/if}
