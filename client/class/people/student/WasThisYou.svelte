<script lang="ts">
  import type { TypedWork } from '#shared/wire/wire.ts';
  import { m } from '#messages';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { listed, sentences } from '#client/ui/words/text.ts';

  /** Asks the owner of a personal link about the work that a typed name has done in their record. */
  let { name, typed, onanswer }: { name: string; typed: TypedWork; onanswer: (isMine: boolean) => void } = $props();

  const work = $derived([
    ...typed.meetings.map((meeting) => m.term_meeting({ meeting })),
    ...typed.homework.map(({ assignment, title }) => title ?? m.term_homework({ number: assignment })),
  ]);
  const words = $derived(
    sentences([
      m.device_typed({ name: typed.name ?? name }),
      work.length > 0 ? m.device_typed_work({ work: listed(work) }) : undefined,
    ]),
  );
</script>

<RoomNote heading={m.device_was_you({ name })} {words}>
  <button class="button primary" onclick={() => onanswer(true)}>{m.assignment_me()}</button>
  <button class="button" onclick={() => onanswer(false)}>{m.device_not_me()}</button>
</RoomNote>
