<script lang="ts">
  import { untrack } from 'svelte';
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import type { Request } from '../../../shared/paxos/letters.ts';
  import { armyOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { Practice } from '../lessons/practice.svelte.ts';
  import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
  import type { NotebookHistory } from '../boards/past-notebook-entries.ts';
  import { answerIn, BLANK_ANSWER, SILENCE, type AnswerTexts } from './answer-sheet.ts';
  import Notebook from './Notebook.svelte';
  import ReplyChoice from './ReplyChoice.svelte';
  import SheetForm from '../../table/SheetForm.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';
  import { wayWords } from '../../words/letters.ts';
  import { cast } from '../parts.ts';

  /** The form in which a general answers a letter. The notebook entry and the reply are one command. */
  interface Props {
    play: PlayerGame;
    letter: Request;
    history: NotebookHistory;
    drafts: FormDrafts;
    /** The name under which the draft is stored. */
    name: string;
    submission: Submission;
    practice: Practice;
    connected: boolean;
    paused: boolean;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, letter, history, drafts, name, submission, practice, connected, paused, onsent }: Props = $props();

  /** A function, because it runs again after the command is logged. The form's derived state may be gone by then. */
  const isGuided = (): boolean => play.header.level === 'guided';
  const texts = $derived(drafts.read(name, BLANK_ANSWER));
  let tried = $state(false);

  $effect(() => {
    const { objection } = submission;
    if (isGuided() && objection !== null) untrack(() => practice.missed(objection.command, play.view));
  });

  function sent(command: PlayerCommand): void {
    if (isGuided()) practice.done(command, play.view);
    onsent(command);
  }

  function write(changed: Partial<AnswerTexts>): void {
    drafts.write(name, { ...texts, ...changed });
  }
</script>

<SheetForm
  label={wayWords(letter, cast)}
  {submission}
  army={armyOf(play.seat)}
  {connected}
  {paused}
  seal={texts.reply === SILENCE ? m.general_write() : m.general_seal()}
  meant={() => answerIn(letter.id, texts)}
  idle={m.general_idle_answer()}
  bind:tried
  onsent={sent}
>
  <Notebook
    {history}
    {letter}
    {texts}
    lines={[letter.kind === 'prepare' ? 'promised' : 'accepted']}
    {tried}
    disabled={submission.pending}
    onwrite={write}
  />
  <ReplyChoice
    {letter}
    promised={play.view.notebook.promised}
    accepted={play.view.notebook.accepted}
    {texts}
    {tried}
    disabled={submission.pending}
    onwrite={write}
  />
</SheetForm>
