<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { formatCode } from '../net/credentials.ts';
  import type { Found } from '../net/join-requests.ts';
  import EnterByCode from '../room/EnterByCode.svelte';
  import { goToRoom } from '../browser/navigation.ts';

  let { code, onentered }: { code: string; onentered: () => void } = $props();

  const WORDS = {
    title: m.class_title,
    looking: m.class_looking,
    unknown: m.class_unknown,
    unknownWords: m.class_none_words,
    notHere: m.class_not_here,
    form: m.class_attend_heading,
    button: m.class_attend,
    then: m.class_then,
  };
</script>

<!-- A room code redirects to the room. Outside a class, players choose their own seats. -->
<EnterByCode
  {code}
  of="class"
  words={WORDS}
  elsewhere={(found) => ('room' in found ? () => goToRoom(code) : null)}
  {onentered}
>
  {#snippet card(found: Found)}
    <!-- Read out letter by letter, not as a word. -->
    <h1 class="heading-6" aria-label={m.class_title({ code: [...code].join(' ') })}>
      {m.class_title({ code: formatCode(code) })}
    </h1>
    {#if 'class' in found}
      {@const { locked, rehearsal } = found.class}
      {#if rehearsal !== undefined}<p>{m.rehearsal_join()}</p>{/if}
      {#if locked || rehearsal === undefined}<p>{locked ? m.class_is_locked() : m.class_open()}</p>{/if}
    {/if}
  {/snippet}
</EnterByCode>

<style>
  p {
    font: 600 var(--text-4) / 1.35 var(--font-display);
  }
</style>
