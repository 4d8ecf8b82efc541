<script lang="ts">
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import { adviceOn } from '../../../shared/paxos/play/help.ts';
  import { isRequest } from '../../../shared/paxos/letters.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { lessonContext } from '../lessons/lesson-context.svelte.ts';
  import type { Practice } from '../lessons/practice.svelte.ts';
  import Slip from './LetterSlip.svelte';
  import { letterWords } from '../words/letters.ts';
  import { BLANK_ENTRY, sheetOf, type Answering } from './answer-sheet.ts';
  import AnswerForm from './AnswerForm.svelte';
  import type { Correspondence } from './correspondence.svelte.ts';
  import Notebook from './Notebook.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';
  import type { InLetter } from '../player-game.ts';

  /** Shows the open letter, with an answer form if the letter needs an answer. */
  interface Props {
    /** Null while the letter is closing: Svelte evaluates this component once more before removing it. */
    entry: InLetter | null;
    play: PlayerGame;
    mail: Correspondence;
    submissionOf: (name: string) => Submission;
    practice: Practice;
    connected: boolean;
    paused: boolean;
    /** The player can no longer write. */
    over: boolean;
    onsent: (command: PlayerCommand) => void;
    onclose: () => void;
    heading: HTMLElement | undefined;
  }
  let {
    entry,
    play,
    mail,
    submissionOf,
    practice,
    connected,
    paused,
    over,
    onsent,
    onclose,
    heading = $bindable(),
  }: Props = $props();

  // svelte-ignore state_referenced_locally (another letter makes another component)
  let last = entry;
  const shown = $derived.by(() => {
    if (entry !== null) last = entry;
    return last;
  });
  const { letter, answered, reply } = $derived(shown as InLetter);
  /** A second answer has its own draft. */
  const name = $derived(answered ? `again ${letter.id}` : `answer ${letter.id}`);
  const submission = $derived(submissionOf(name));
  let again = $state(false);
  const here = lessonContext();

  /** The correct answer. An answer that the lesson asks for takes priority. */
  const right = $derived.by((): Answering => {
    const asked = here?.asked(play.view);
    return asked?.type === 'answer' && asked.re === letter.id
      ? asked
      : { type: 'answer', re: letter.id, ...adviceOn(play.view, letter.id) };
  });

  function show(): void {
    practice.show(right);
    play.aided?.({ type: 'helped', re: letter.id });
    mail.drafts.write(name, { ...sheetOf(play.view, right) });
  }
  const answering = $derived(!over && isRequest(letter) && (!answered || again || submission.pending));
</script>

<Slip {letter} arrivals={shown?.arrivals ?? 1} bind:heading />
{#if answered}
  <p class="muted">
    {reply === null ? m.general_answered_silently() : m.general_answered_with({ reply: letterWords(reply) })}
  </p>
{/if}
{#if answering && isRequest(letter)}
  <AnswerForm
    {play}
    {letter}
    history={mail.history}
    drafts={mail.drafts}
    {name}
    {submission}
    {practice}
    {connected}
    {paused}
    {onsent}
  />
{:else if isRequest(letter)}
  <Notebook history={mail.history} texts={BLANK_ENTRY} lines={[]} tried={false} disabled />
  {#if !over}
    <button
      class="button"
      type="button"
      onclick={() => {
        again = true;
        heading?.focus();
      }}
    >
      {m.general_again()}
    </button>
  {/if}
{/if}
{#if !over && !isRequest(letter)}
  <button class="button primary" type="button" onclick={onclose}>{m.table_go_on()}</button>
{:else if !over && submission.objection === null}
  <div class="aside">
    <button class="button plain" type="button" onclick={onclose}>
      {answered ? m.table_go_on() : m.general_close()}
    </button>
    {#if answering && play.header.level === 'guided' && !mail.drafts.has(name) && !practice.decides(right, play.view)}
      <button class="button plain" type="button" onclick={show}>{m.lesson_write()}</button>
    {/if}
  </div>
{/if}

<style>
  .aside {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-evenly;
    margin: -0.4rem 0;
  }
  .aside .button {
    padding: 0 0.25rem;
    font-size: 1rem;
    color: var(--ink-2);
  }
</style>
