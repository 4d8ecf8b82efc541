<script lang="ts">
  import type { Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import Emblem from '../parts/Emblem.svelte';
  import type { Viewpoint } from './track.ts';

  /** From whose perspective the session is shown. */
  let { seats, as, onchoose }: { seats: readonly Seat[]; as: Viewpoint; onchoose: (as: Viewpoint) => void } = $props();

  const cast = castHere();

  const uid = $props.id();
  const isSeat = (text: string): text is Seat => seats.some((seat) => seat === text);
</script>

<fieldset class="row-2" class:many={seats.length > 6}>
  <legend class="eyebrow">{m.replay_as()}</legend>
  <div class="row framed">
    {#each ['all', ...seats] as const as each (each)}
      {#if each === 'P1' || each === 'A1'}
        <span class="group" aria-hidden="true">{cast.role(each)}</span>
      {/if}
      <label>
        <input class="hidden" type="radio" name={uid} checked={as === each} onchange={() => onchoose(each)} />
        {#if each === 'all'}<span class="tap-line">{m.replay_as_all()}</span>
        {:else}<span class="tap-line">
            <Emblem army={cast.army(each)} /><span class="hidden">{cast.label(each)}</span>
          </span>{/if}
      </label>
    {/each}
  </div>
  <select
    class="framed"
    aria-label={m.replay_as()}
    value={as}
    onchange={({ currentTarget: { value } }) => onchoose(isSeat(value) ? value : 'all')}
  >
    <option value="all">{m.replay_as_all()}</option>
    {#each seats as seat (seat)}<option value={seat}>{cast.label(seat)}</option>{/each}
  </select>
</fieldset>

<style>
  legend {
    float: left;
    padding: 0;
  }
  .row {
    display: flex;
    overflow: hidden;
  }
  label {
    position: relative;
    display: inline-flex;
  }
  label + label {
    border-left: 1px solid var(--edge);
  }
  label > span {
    gap: 0.35rem;
    padding: 0 var(--s-3);
    font-weight: 600;
    cursor: pointer;
  }
  label > span:hover {
    background: var(--sunk);
  }
  .group {
    align-self: center;
    padding: 0 0.35rem 0 var(--s-3);
    border-left: 1px solid var(--edge);
    font-weight: 600;
  }
  .group + label {
    border-left: 0;
  }
  label :global(.emblem) {
    width: 1.5rem;
    height: 1.5rem;
  }
  input:checked + span {
    background: var(--action);
    color: var(--on-action);
  }
  input:checked + span :global(.emblem) {
    --emblem-ink: var(--action);
    color: var(--on-action);
  }
  input:focus-visible + span {
    outline: 3px solid var(--focus);
    outline-offset: -3px;
  }
  select {
    display: none;
    min-height: var(--touch);
    min-width: 0;
    padding: 0 var(--s-2);
    color: var(--ink);
    font-weight: 600;
  }
  .many .row {
    display: none;
  }
  .many select {
    display: block;
  }
  @media (max-width: 760px) {
    .row {
      display: none;
    }
    select {
      display: block;
      flex: 1;
    }
  }
</style>
