<script lang="ts">
  import type { Attendee } from '#shared/class/marks/attendance.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import NameList from '../../base/parts/NameList.svelte';
  import type { ShownAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import { classPuzzlesOf } from '#shared/learning/puzzles/puzzles.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';
  import { puzzleTitle } from '#client/ui/words/by-id.ts';
  import { classProtocols, loadedProtocolOf } from '../../base/class-protocols.ts';
  import AttemptPlayer from '../../meetings/steps/warm-up/AttemptPlayer.svelte';
  import AttemptTile from '../../meetings/steps/warm-up/AttemptTile.svelte';

  let { puzzle, students, open = false }: { puzzle: string; students: readonly Attendee[]; open?: boolean } = $props();

  const protocols = classProtocols();
  const owner = $derived(protocols.find(({ outline }) => classPuzzlesOf(outline).includes(puzzle)));
  const protocol = $derived(owner && loadedProtocolOf(protocols, { protocol: owner.outline.id }));
  const rows = $derived(
    students.flatMap(({ record, name, present, puzzles }) =>
      present ? { record, name: name ?? m.room_nameless(), ...puzzles[puzzle] } : [],
    ),
  );
  const solved = $derived(rows.filter(({ moves }) => moves !== undefined));
  let opened = $state.raw<{ readonly name: string; readonly attempt: ShownAttempt } | null>(null);
</script>

<Fold heading={puzzleTitle(puzzle)} beside={m.quiz_solved({ count: solved.length, all: rows.length })} {open}>
  <div class="stack-2">
    <NameList label={m.activity_tried()} students={rows.filter(({ tried, moves }) => tried && moves === undefined)} />
    <NameList label={m.attempts_not_begun()} students={rows.filter(({ tried }) => !tried)} />
    {#if protocol?.puzzleKit !== undefined && solved.length > 0}
      {const kit = $derived(protocol.puzzleKit)}
      <WithAnyProtocol of={{ protocol: protocol.outline.id }}>
        <ul class="tiles" style:--tile="min(12rem, 48%)" aria-label={m.attempts_boards()}>
          {#each solved as { record, name, moves = [] } (record)}
            <AttemptTile
              {kit}
              {puzzle}
              {name}
              attempt={{ status: 'solved', moves }}
              onopen={() => (opened = { name, attempt: { moves } })}
            />
          {/each}
        </ul>
        {#if opened !== null}
          {const { name, attempt } = $derived(opened)}
          <Dialog title={name} onclose={() => (opened = null)}>
            <AttemptPlayer
              {kit}
              {puzzle}
              {attempt}
              onstep={(at: number) => (opened = { name, attempt: { ...attempt, at } })}
            />
          </Dialog>
        {/if}
      </WithAnyProtocol>
    {/if}
  </div>
</Fold>
