<script lang="ts">
  import { armyOf, proposersOf } from '#shared/engine/game/seats.ts';
  import { areDefaultWishes, SETTINGS } from '#shared/protocols/paxos/settings.ts';
  import { m } from '#messages';
  import { parseTypedTime } from './words/typed-time.ts';
  import Emblem from '../../ui/parts/Emblem.svelte';
  import { seatLabel } from '../../ui/words/seats.ts';
  import type { EditableSettings } from '../../game/room/settings/settings-editor.svelte.ts';
  import type { RoomSettings } from '#shared/protocols/paxos/play/room-settings.ts';

  let { draft }: { draft: EditableSettings<RoomSettings> } = $props();

  const uid = $props.id();

  /** The index of the officer whose typed time is invalid. */
  let wrong = $state<number | null>(null);

  const mayDeal = $derived(draft.settings.cunning === true && draft.settings.armies >= 3 && draft.settings.armies <= 5);
  const isDealt = $derived(mayDeal && areDefaultWishes(draft.settings.wishes));

  function write(i: number, typed: string): void {
    const time = parseTypedTime(typed);
    const isCleared = mayDeal && typed.trim() === '';
    wrong = time === null && !isCleared ? i : null;
    if (isCleared) draft.change({ wishes: SETTINGS.wishes.default });
    if (time === null) return;
    const wishes = [...draft.settings.wishes];
    wishes[i] = time;
    // Typing the default time counts as setting it. Swapping two unused entries makes the list differ from the default.
    const usual = SETTINGS.wishes.default;
    const swapped = [...usual.slice(0, -2), ...usual.slice(-2).toReversed()];
    draft.change({ wishes: mayDeal && areDefaultWishes(wishes) ? swapped : wishes });
  }
</script>

<fieldset>
  <legend class="legend">{m.lobby_wishes()}</legend>
  <div class="fields wrap-2">
    {#each proposersOf(draft.settings.armies) as officer, i (officer)}
      <label class="line-1">
        <Emblem army={armyOf(officer)} />
        <input
          aria-label={m.lobby_wish_of({ who: seatLabel(officer) })}
          inputmode="numeric"
          value={isDealt ? '' : (draft.settings.wishes[i] ?? '')}
          placeholder={isDealt ? m.lobby_wish_dealt() : undefined}
          aria-invalid={wrong === i}
          aria-describedby={wrong === i ? `${uid}-wrong` : null}
          onchange={(event) => write(i, event.currentTarget.value)}
        />
      </label>
    {/each}
  </div>
  {#if wrong !== null}<p id="{uid}-wrong" class="small fault-text" role="alert">{m.lobby_wish_wrong()}</p>{/if}
</fieldset>

<style>
  input {
    width: 4.75rem;
    min-height: var(--touch);
    border: 0;
    border-bottom: 2px solid var(--line);
    border-radius: 3px 3px 0 0;
    background: var(--sunk);
    font: 600 var(--text-4) / 1 var(--font-hand);
    text-align: center;
  }
  ::placeholder {
    color: var(--ink-3);
    font: var(--text-2) var(--font-body);
  }
  [aria-invalid='true'] {
    border-bottom-color: var(--violation);
  }
</style>
