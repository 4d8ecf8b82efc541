<script lang="ts">
  import { untrack } from 'svelte';
  import type { PlayerCommand } from '../../../shared/two-phase-commit/events.ts';
  import { REPLIES, statesOf, type Letter } from '../../../shared/two-phase-commit/letters.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
  import Choice from '../../table/Choice.svelte';
  import Pick from '../../table/Pick.svelte';
  import SheetForm from '../../table/SheetForm.svelte';
  import { wayWords } from '../../words/letters.ts';
  import { cast } from '../parts.ts';
  import { stateWords } from '../words.ts';
  import Notebook from './Notebook.svelte';
  import type { PlayerGame, Submission } from './player-game.ts';
  import { replyHint } from './voice.ts';

  /** Answers a letter: first the notebook, then the reply if the letter takes one. Both are one move. */
  interface Props {
    play: PlayerGame;
    letter: Letter;
    drafts: FormDrafts;
    submissionOf: (name: string) => Submission;
    connected: boolean;
    paused: boolean;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, letter: open, drafts, submissionOf, connected, paused, onsent }: Props = $props();

  const BLANK = { state: '', reply: '' };
  const id = $props.id();

  // Another letter makes another form, and the table has none to pass while this one is being removed.
  const letter = untrack(() => open);
  const name = `answer ${letter.id}`;
  const submission = untrack(() => submissionOf(name));
  const replies = REPLIES[letter.kind];

  const sheet = $derived(drafts.read(name, BLANK));
  const states = $derived(statesOf(play.seat).filter((state) => state !== play.view.notebook.state));
  let tried = $state(false);
  const missing = $derived(tried && sheet.reply === '');

  function meant(): PlayerCommand | 'wrong' | 'idle' {
    const state = states.find((one) => one === sheet.state);
    const kind = replies.find((one) => one === sheet.reply);
    if (replies.length > 0 && kind === undefined) return 'wrong';
    if (kind === undefined && state === undefined) return 'idle';
    return {
      type: 'answer',
      re: letter.id,
      entry: state === undefined ? {} : { state },
      reply: kind === undefined ? null : { kind },
    };
  }

  function write(changed: Partial<typeof BLANK>): void {
    if (!submission.pending) drafts.write(name, { ...sheet, ...changed });
  }
</script>

<SheetForm
  label={wayWords(letter, cast)}
  {submission}
  army={cast.army(play.seat)}
  {connected}
  {paused}
  seal={replies.length === 0 ? m.general_write() : m.general_seal()}
  {meant}
  idle={m.general_idle_write()}
  bind:tried
  {onsent}
>
  <Notebook {play} prompt={replies.length === 0 ? undefined : m.tpc_notebook_first()}>
    <div class="entries" role="group" aria-label={m.tpc_notebook_entry()}>
      {#each states as state (state)}
        <Pick checked={sheet.state === state} onchange={() => write({ state: sheet.state === state ? '' : state })}>
          {stateWords(state)}
        </Pick>
      {/each}
    </div>
  </Notebook>
  {#if replies.length > 0}
    <fieldset aria-describedby={missing ? `${id}-missing` : undefined}>
      <legend class="eyebrow">{m.general_reply()}</legend>
      {#if missing}<p class="fault-text" id="{id}-missing">{m.tpc_reply_missing()}</p>{/if}
      <div class="replies">
        {#each replies as reply (reply)}
          <Choice
            group={id}
            checked={sheet.reply === reply}
            words={reply}
            hint={replyHint(reply)}
            disabled={submission.pending}
            onchoose={() => write({ reply })}
          />
        {/each}
      </div>
    </fieldset>
  {/if}
</SheetForm>

<style>
  .entries {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem;
    padding-bottom: 0.4rem;
  }
  .entries > :global(.pick) {
    flex: 1 1 auto;
    gap: 0.15rem;
    padding: 0 0.3rem;
    font-size: var(--text-2);
  }
  legend {
    padding: 0 0 0.4rem;
  }
  .replies {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.5rem;
  }
</style>
