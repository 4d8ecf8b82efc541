<script lang="ts">
  import type { Seat } from '../../../shared/game/seats.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { formatCode } from '../../net/credentials.ts';
  import SureButton from '../../parts/SureButton.svelte';
  import { camps, inRole, sittersAt } from './seat-commands.ts';
  import type { StudentDrag } from './drag.svelte.ts';
  import { roomWords } from './seat-options.ts';
  import DropTarget from './DropTarget.svelte';
  import { seatsIn } from '../../../shared/class/seating.ts';
  import { castOf } from '../../protocols.ts';

  interface Props {
    model: ClassModel;
    view: DeskView;
    room: string;
    drag: StudentDrag;
    since: number;
  }
  let { model, view, room, drag, since }: Props = $props();

  const uid = $props.id();

  const settings = $derived(view.settings.room);
  const inside = $derived(model.rooms.get(room)?.view ?? null);
  const playing = $derived(inside?.phase === 'playing');
  const roster = $derived(view.roster.length > 0);
  const around = $derived({ drag, since, roster });
  const botAt = (seat: Seat): boolean => inside?.seats.some((one) => one.seat === seat && one.bot) ?? false;
</script>

<section class="card stack-2" aria-labelledby={uid}>
  <header class="spread">
    <h3 class="heading-4" id={uid}>{roomWords(view, room)} <span class="quiet small">{formatCode(room)}</span></h3>
    {#if playing}
      <span class="chip"><Icon name="play" />{m.desk_playing()}</span>
    {:else}
      <SureButton
        label={m.desk_close_room({ room: roomWords(view, room) })}
        sure={m.desk_close_sure()}
        onsure={() => void model.teach({ type: 'close', room })}
      >
        <Icon name="close" />{m.desk_close()}
      </SureButton>
    {/if}
  </header>
  <ul class="stack-1">
    {#each camps(settings, seatsIn(settings, view.students, room)) as [army, seats] (army)}
      <li class="stack-1">
        <span class="a{army}"><Emblem {army} /></span>
        {#each seats as seat (seat)}{@render spot(seat, castOf(settings).label(seat))}{/each}
      </li>
    {/each}
  </ul>
  <div class="others stack-1">
    <DropTarget
      {...around}
      target={{ to: 'watch', room }}
      students={inRole(view, room, 'watcher')}
      label={m.desk_watching()}
    >
      {#snippet empty()}{m.desk_nobody()}{/snippet}
    </DropTarget>
    <DropTarget {...around} target={{ to: 'red', room }} students={inRole(view, room, 'red')} label={m.desk_red()}>
      {#snippet empty()}{m.desk_nobody()}{/snippet}
    </DropTarget>
  </div>
</section>

{#snippet spot(seat: Seat, label: string)}
  <DropTarget {...around} target={{ to: 'seat', room, seat }} students={sittersAt(view, room, seat)} {label}>
    {#snippet empty()}
      {#if botAt(seat) || !playing}<Icon name="bot" />{m.lobby_bot()}{:else}{m.lobby_empty()}{/if}
    {/snippet}
  </DropTarget>
{/snippet}

<style>
  section {
    align-content: start;
    padding: var(--s-3);
  }
  header {
    gap: var(--s-1) var(--s-2);
    min-height: var(--touch);
  }
  li,
  .others {
    grid-template-columns: 1.5rem minmax(0, 1fr) minmax(0, 1fr);
    align-items: center;
  }
  li > :global(.spot),
  .others > :global(.spot) {
    align-self: stretch;
  }
  .others {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  }
</style>
