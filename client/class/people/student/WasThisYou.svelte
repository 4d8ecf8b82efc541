<script lang="ts">
  import { m } from '#messages';
  import type { WorkQuestion } from '#client/accounts/student-requests.ts';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { listed, sentences } from '#client/ui/words/text.ts';

  /** Asks a student, at their first verification, about the work that was done under their name. */
  let { name, typed, onanswer }: WorkQuestion & { onanswer: (isMine: boolean) => void } = $props();

  const work = $derived([
    ...typed.meetings.map((meeting) => m.term_meeting({ meeting })),
    ...typed.homework.map(({ assignment, title }) => title ?? m.term_homework({ number: assignment })),
  ]);
  const words = $derived(
    sentences([
      m.typed_name({ name: typed.name ?? name }),
      work.length > 0 ? m.typed_work({ work: listed(work) }) : undefined,
      m.typed_signs_out(),
    ]),
  );
</script>

<RoomNote heading={m.typed_was_you({ name })} {words}>
  <button class="button primary" onclick={() => onanswer(true)}>{m.typed_mine()}</button>
  <button class="button" onclick={() => onanswer(false)}>{m.typed_not_mine()}</button>
</RoomNote>
