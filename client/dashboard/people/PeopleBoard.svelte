<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import type { BoardView } from '../rooms/board-view.svelte.ts';
  import PeopleTable from './PeopleTable.svelte';

  /** The students of a class. It polls the rooms itself, because the rooms board is not mounted. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    look: BoardView;
    /** Opens the room with this code. */
    onroom?: (code: string) => void;
  }
  let { model, view, look, onroom }: Props = $props();

  // svelte-ignore state_referenced_locally (another class makes another component)
  look.watch(model, () => view);
</script>

<PeopleTable {model} {view} cards={look.cards} {onroom} />
