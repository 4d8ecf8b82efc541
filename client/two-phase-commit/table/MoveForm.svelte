<script lang="ts">
  import type { PlayerCommand } from '../../../shared/two-phase-commit/events.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { listIn } from '../../letters/field-text.ts';
  import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
  import Addressees from '../../table/Addressees.svelte';
  import Choice from '../../table/Choice.svelte';
  import SheetForm from '../../table/SheetForm.svelte';
  import { cast } from '../parts.ts';
  import type { PlayerGame, Submission } from './player-game.ts';
  import { addressable, allOptions, isSending, likelyOptions, usualAddressees, type Task } from './turn.ts';
  import { isWaiting, optionWords } from './voice.ts';

  /** A move that answers no letter: one entry in the notebook, or one letter to several seats. */
  interface Props {
    play: PlayerGame;
    task: Task | null;
    /** A scene says whose turn it is, so only the moves that fit its cue are offered. */
    directed: boolean;
    drafts: FormDrafts;
    submission: Submission;
    connected: boolean;
    paused: boolean;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, task, directed, drafts, submission, connected, paused, onsent }: Props = $props();

  const id = $props.id();

  let all = $state(false);
  let tried = $state(false);

  const every = $derived(allOptions(play.seat));
  const likely = $derived(likelyOptions(play.view, task));
  const drafted = $derived(every.find((one) => one === drafts.read('move', { option: '' }).option));
  const shown = $derived(all || (drafted !== undefined && !likely.includes(drafted)) ? every : likely);
  const option = $derived(drafted ?? (task === 'prepare' ? 'prepare' : ''));
  const { to } = $derived(drafts.read('move', { to: usualAddressees(play.view, option).join(' ') }));
  const sends = $derived(option !== '' && isSending(option));

  function meant(): PlayerCommand | 'wrong' | 'idle' {
    if (option === '') return 'idle';
    if (!isSending(option)) return { type: 'write', entry: { state: option } };
    const seats = addressable(play.view).filter((seat) => listIn(to).includes(seat));
    return seats.length === 0 ? 'wrong' : { type: 'send', kind: option, to: seats };
  }

  function label(): string {
    if (option === '') return m.tpc_seal_move();
    if (isWaiting(play.view, option)) return m.tpc_option_wait();
    return sends ? m.tpc_seal_send({ kind: option }) : m.general_write();
  }
</script>

<SheetForm
  label={m.tpc_move()}
  {submission}
  army={cast.army(play.seat)}
  {connected}
  {paused}
  seal={label()}
  {meant}
  idle={m.tpc_move_missing()}
  bind:tried
  {onsent}
>
  {#if shown.length > 1 || task !== 'prepare'}
    <fieldset class:three={shown.length % 3 === 0}>
      <legend class="hidden">{m.tpc_move()}</legend>
      {#each shown as one (one)}
        <Choice
          group={id}
          checked={one === option}
          {...optionWords(play.view, one)}
          disabled={submission.pending}
          onchoose={() => drafts.write('move', { option: one })}
        />
      {/each}
    </fieldset>
  {/if}
  {#if sends}
    <Addressees
      seats={addressable(play.view)}
      legend={m.tpc_to()}
      none={m.tpc_to_missing()}
      {to}
      missing={tried && to === ''}
      onchange={(seats: string) => drafts.write('move', { option, to: seats })}
    />
  {/if}
</SheetForm>
{#if shown.length < every.length && !directed && submission.objection === null}
  <button class="button plain" type="button" onclick={() => (all = true)}>{m.tpc_other_move()}</button>
{/if}

<style>
  fieldset {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.5rem;
  }
  .three {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
</style>
