<script lang="ts">
  import { m } from '#messages';
  import TextField from '#client/ui/parts/TextField.svelte';
  import type { JoinQuestions, JoinAnswer } from './join-questions.svelte.ts';

  /** Asks which of a roster's namesakes this is. It belongs inside the form that holds the name. */
  let { questions, onanswer }: { questions: JoinQuestions; onanswer: (answer: JoinAnswer) => void } = $props();

  const FAULTS = { missing: m.door_identifier_missing, wrong: m.refusal_wrong_identifier };
</script>

<div class="callout stack-2">
  <p id="way-back" role="status">{m.refusal_which_student()}</p>
  <TextField
    id="identifier"
    label={m.door_identifier()}
    bind:value={questions.identifier}
    error={questions.fault === null ? null : FAULTS[questions.fault]()}
    note="way-back"
    maxlength={200}
    autocapitalize="none"
    spellcheck={false}
  />
  <button class="button" type="button" onclick={() => onanswer({ identifier: null })}>{m.door_no_identifier()}</button>
</div>
