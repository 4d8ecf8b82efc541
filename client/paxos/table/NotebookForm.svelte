<script lang="ts">
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import { armyOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
  import type { NotebookHistory } from '../boards/past-notebook-entries.ts';
  import { BLANK_ENTRY, writingIn, type EntryTexts } from './answer-sheet.ts';
  import Notebook from './Notebook.svelte';
  import SheetForm from '../../table/SheetForm.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';

  /** The form for writing in the notebook without answering a letter. */
  interface Props {
    play: PlayerGame;
    history: NotebookHistory;
    drafts: FormDrafts;
    submission: Submission;
    connected: boolean;
    paused: boolean;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, history, drafts, submission, connected, paused, onsent }: Props = $props();

  const DRAFT = 'write';

  const texts = $derived(drafts.read(DRAFT, BLANK_ENTRY));
  let tried = $state(false);

  function write(changed: Partial<EntryTexts>): void {
    drafts.write(DRAFT, { ...texts, ...changed });
  }

  function sent(command: PlayerCommand): void {
    drafts.drop(DRAFT);
    onsent(command);
  }
</script>

<SheetForm
  label={m.general_notebook()}
  {submission}
  army={armyOf(play.seat)}
  {connected}
  {paused}
  seal={m.general_write()}
  meant={() => writingIn(texts)}
  idle={m.general_idle_write()}
  bind:tried
  onsent={sent}
>
  <Notebook {history} {texts} lines={['promised', 'accepted']} {tried} disabled={submission.pending} onwrite={write} />
</SheetForm>
