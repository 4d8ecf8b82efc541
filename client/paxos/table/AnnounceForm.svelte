<script lang="ts">
  import { armyOf, isProposer, seatsOf, type Seat } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { timeIn } from '../../letters/field-text.ts';
  import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
  import TimeField from './TimeField.svelte';
  import Emblem from '../../parts/Emblem.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import type { Meant } from './answer-sheet.ts';
  import SheetForm from '../../table/SheetForm.svelte';
  import TimeChips from './TimeChips.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';

  /** The form for an announcement ("We attack at …") and its recipients. */
  interface Props {
    play: PlayerGame;
    drafts: FormDrafts;
    submission: Submission;
    connected: boolean;
    paused: boolean;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, drafts, submission, connected, paused, onsent }: Props = $props();

  const DRAFT = 'announce';

  const id = $props.id();
  /** In a game with announcements only, the officers write only to each other. */
  const alone = $derived(play.header.letters === 'announcements');
  const others = $derived(
    seatsOf(play.header.armies).filter((seat) => seat !== play.seat && (!alone || isProposer(seat))),
  );
  /** The times that the player knows or was told. Only a player with none is offered their wish. */
  const times = $derived.by(() => {
    const heard = [...play.view.knowledge.known.keys(), ...play.view.knowledge.told.keys()];
    return [...new Set(alone || heard.length === 0 ? [...heard, play.header.wish] : heard)].filter(
      (time) => time !== null,
    );
  });
  const texts = $derived(drafts.read(DRAFT, { time: '', to: others.join(' ') }));
  const to = $derived(others.filter((seat) => texts.to.split(' ').includes(seat)));
  let tried = $state(false);
  const nobody = $derived(tried && to.length === 0);

  function choose(seats: readonly Seat[]): void {
    drafts.write(DRAFT, { ...texts, to: seats.join(' ') });
  }

  function meant(): Meant {
    const value = timeIn(texts.time);
    return value === null || to.length === 0 ? 'wrong' : { type: 'announce', to, value };
  }
</script>

<SheetForm
  label={m.announce_heading()}
  {submission}
  army={armyOf(play.seat)}
  {connected}
  {paused}
  seal={m.compose_seal()}
  {meant}
  bind:tried
  onsent={(command: PlayerCommand) => {
    drafts.drop(DRAFT);
    onsent(command);
  }}
>
  <fieldset class="slip stack-2" disabled={submission.pending}>
    <legend class="hidden">{m.announce_heading()}</legend>
    <p class="line-2">
      <b>{m.announce_words()}</b>
      <TimeField
        bind:value={
          () => texts.time,
          (time: string) => {
            drafts.write(DRAFT, { ...texts, time });
          }
        }
        label={m.announce_time_field()}
        placeholder=""
        missing={tried}
      />
    </p>
    {#if others.length > 1}
      <div class="to" role="group" aria-label={m.announce_to()} aria-describedby={nobody ? `${id}-nobody` : undefined}>
        <label class="full-row tap-line">
          <input
            class="small-tick-box"
            type="checkbox"
            checked={to.length === others.length}
            onchange={({ currentTarget }) => choose(currentTarget.checked ? others : [])}
          />{m.announce_all()}
        </label>
        {#if to.length < others.length}
          {#each others as seat (seat)}
            <label class="tap-line">
              <input
                class="small-tick-box"
                type="checkbox"
                checked={to.includes(seat)}
                onchange={({ currentTarget }) =>
                  choose(currentTarget.checked ? [...to, seat] : to.filter((one) => one !== seat))}
              /><Emblem army={armyOf(seat)} />{seatLabel(seat)}
            </label>
          {/each}
        {/if}
        {#if nobody}<p class="fault-text full-row" id="{id}-nobody" role="alert">{m.announce_nobody()}</p>{/if}
      </div>
    {/if}
  </fieldset>
  <TimeChips
    {times}
    time={texts.time}
    disabled={submission.pending}
    onchoose={(time: string) => drafts.write(DRAFT, { ...texts, time })}
    onother={() => drafts.write(DRAFT, { ...texts, time: '' })}
  />
</SheetForm>

<style>
  fieldset {
    padding: 0.7rem 0.9rem;
  }
  b {
    font: 700 var(--text-5) / 1.2 var(--font-display);
  }
  .to {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(8.5rem, 1fr));
    gap: 0 var(--s-2);
  }
  label {
    gap: 0.4rem;
    cursor: pointer;
  }
  label :global(.emblem) {
    width: 1.15rem;
    height: 1.15rem;
  }
  input {
    flex: none;
    margin: 0;
  }
</style>
