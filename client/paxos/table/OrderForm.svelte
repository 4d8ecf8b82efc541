<script lang="ts">
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import { armyOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { timeIn } from '../../letters/field-text.ts';
  import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
  import TimeField from './TimeField.svelte';
  import type { Meant } from './answer-sheet.ts';
  import Countdown from '../../table/Countdown.svelte';
  import OrderStanding from './OrderStanding.svelte';
  import SheetForm from '../../table/SheetForm.svelte';
  import TimeChips from './TimeChips.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';

  /** The form for the army's order: attack at a time, or hold. Either of the army's two players may give it. */
  interface Props {
    play: PlayerGame;
    drafts: FormDrafts;
    submission: Submission;
    /** Game time. */
    now: () => number;
    connected: boolean;
    paused: boolean;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, drafts, submission, now, connected, paused, onsent }: Props = $props();

  const DRAFT = 'order';
  const BLANK = { choice: '', time: '' };

  const id = $props.id();
  const ends = $derived(play.view.ends);
  const texts = $derived(drafts.read(DRAFT, BLANK));
  let tried = $state(false);
  /** Times that this player knows, or was told. */
  const times = $derived([...new Set([...play.view.knowledge.known.keys(), ...play.view.knowledge.told.keys()])]);
  const missing = $derived(tried && texts.choice === '');

  function write(changed: Partial<typeof BLANK>): void {
    drafts.write(DRAFT, { ...texts, ...changed });
  }

  function meant(): Meant {
    if (texts.choice === 'hold') return { type: 'order', value: null };
    const value = texts.choice === 'attack' ? timeIn(texts.time) : null;
    return value === null ? 'wrong' : { type: 'order', value };
  }
</script>

<SheetForm
  label={ends === null ? m.order_heading() : m.order_dawn()}
  {submission}
  army={armyOf(play.seat)}
  {connected}
  {paused}
  seal={m.order_give()}
  {meant}
  bind:tried
  onsent={(command: PlayerCommand) => {
    drafts.drop(DRAFT);
    onsent(command);
  }}
>
  <p class="wrap-0-3 muted">
    <OrderStanding view={play.view} />
    {#if ends !== null}<Countdown {ends} {now} />{/if}
  </p>
  <fieldset
    class="slip"
    role="radiogroup"
    aria-invalid={missing}
    aria-describedby={missing ? `${id}-missing` : undefined}
    disabled={submission.pending}
  >
    <legend class="hidden">{m.order_heading()}</legend>
    {#if missing}<p class="fault-text full" id="{id}-missing" role="alert">{m.order_missing()}</p>{/if}
    <label class="option">
      <input
        type="radio"
        name={id}
        checked={texts.choice === 'attack'}
        onchange={() => write({ choice: 'attack' })}
      />{m.order_attack()}
    </label>
    <!-- Typing a time also selects "attack". -->
    <TimeField
      bind:value={
        () => texts.time,
        (time: string) => {
          write({ time, choice: 'attack' });
        }
      }
      label={m.order_attack_field()}
      placeholder=""
      missing={tried && texts.choice === 'attack'}
    />
    <label class="option">
      <input
        type="radio"
        name={id}
        checked={texts.choice === 'hold'}
        onchange={() => write({ choice: 'hold' })}
      />{m.order_hold()}
    </label>
  </fieldset>
  <TimeChips
    {times}
    time={texts.choice === 'attack' ? texts.time : ''}
    disabled={submission.pending}
    onchoose={(time: string) => write({ time, choice: 'attack' })}
    onother={() => write({ time: '', choice: 'attack' })}
  />
</SheetForm>

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: 0 var(--s-2);
    padding: 0.7rem 0.9rem;
  }
  label {
    font: 700 var(--text-4) / 1.2 var(--font-display);
    cursor: pointer;
  }
  input {
    flex: none;
    width: 1.25rem;
    height: 1.25rem;
    margin: 0;
    accent-color: var(--action);
  }
  .full {
    width: 100%;
  }
</style>
