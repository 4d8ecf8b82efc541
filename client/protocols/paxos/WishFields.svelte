<script lang="ts">
  import { armyOf, proposersOf } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { timeIn } from './words/typed-time.ts';
  import Emblem from '../../ui/parts/Emblem.svelte';
  import { seatLabel } from '../../ui/words/seats.ts';
  import type { EditableSettings } from '../../game/room/settings/settings-editor.svelte.ts';
  import type { RoomSettings } from '../../../shared/protocols/paxos/room/settings.ts';

  let { draft }: { draft: EditableSettings<RoomSettings> } = $props();

  const uid = $props.id();

  /** The index of the officer whose typed time is invalid. */
  let wrong = $state<number | null>(null);

  function write(i: number, typed: string): void {
    const time = timeIn(typed);
    wrong = time === null ? i : null;
    if (time === null) return;
    const wishes = [...draft.settings.wishes];
    wishes[i] = time;
    draft.change({ wishes });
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
          value={draft.settings.wishes[i] ?? ''}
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
  [aria-invalid='true'] {
    border-bottom-color: var(--violation);
  }
</style>
