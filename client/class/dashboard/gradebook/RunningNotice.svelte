<script lang="ts">
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { currentSittingWords } from '../../../ui/words/gradebook.ts';
  import EndMeeting from '../../meetings/EndMeeting.svelte';
  import WhatCounts from '../../rooms/WhatCounts.svelte';

  /** Says that a meeting's marks aren't final yet, and offers to end it. */
  interface Props {
    model: Pick<ClassModel, 'teach' | 'rooms' | 'seenAt'>;
    view: DeskView;
    onended?: () => void;
  }
  let { model, view, ...rest }: Props = $props();

  const uid = $props.id();
</script>

<div class="callout stack-2 breaks" role="group" aria-labelledby={uid}>
  <p><b id={uid}>{m.book_running({ sitting: currentSittingWords(view) })}</b></p>
  <p class="small">{m.book_running_why()}</p>
  <!-- The bell may have cut the step short, and this can't be changed once the meeting has ended. -->
  <WhatCounts {model} {view} />
  <EndMeeting {model} {view} {...rest} />
</div>
