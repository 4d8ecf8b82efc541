<script lang="ts">
  import type { WorksheetResult } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import PersonName from '../../room/PersonName.svelte';
  import DeleteName from './DeleteName.svelte';

  /** How far each person has got with their questions or puzzles. */
  let { worksheets, onforget }: { worksheets: readonly WorksheetResult[]; onforget: (person: string) => void } =
    $props();
</script>

<Fold heading={m.assign_sheet_progress()}>
  <ul class="stack-1">
    {#each worksheets as { person, name, done, size } (person)}
      <li class="line-2">
        <b><PersonName {name} /></b>
        {m.assign_of({ count: done, all: size })}
        <DeleteName {name} ondelete={() => onforget(person)} />
      </li>
    {/each}
  </ul>
</Fold>
