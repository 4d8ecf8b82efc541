<script lang="ts">
  import type { StudentOfClass } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import PersonName from '../../room/PersonName.svelte';
  import { targetKey, type StudentDrag } from './drag.svelte.ts';
  import { presenceWords } from './seat-options.ts';

  interface Props {
    drag: StudentDrag;
    one: StudentOfClass;
    /** Seconds since this view of the class arrived. */
    since: number;
    roster: boolean;
  }
  let { drag, one, since, roster }: Props = $props();

  const presence = $derived(presenceWords(one, since));
  const target = $derived(targetKey({ to: 'swap', student: one.student }));
</script>

<button
  id="student-{one.student}"
  class={one.is}
  class:over={drag.over === target && drag.dragged !== one.student}
  class:dragged={drag.dragged === one.student}
  data-target={target}
  aria-haspopup="dialog"
  onclick={() => (drag.menu = one.student)}
  onpointerdown={(event) => drag.take(one.student, event)}
>
  <Icon name={one.is === 'here' ? 'person' : 'away'} /><PersonName name={one.name} />
  {#if one.place?.role === 'partner'}<span class="note small">{m.desk_partner()}</span>{/if}
  {#if presence !== ''}<span class="note small">{presence}</span>{/if}
  {#if roster && !one.listed}<span class="note small">{m.desk_unlisted()}</span>{/if}
</button>

<style>
  button {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 0.35rem;
    max-width: 100%;
    min-height: 2.25rem;
    padding: 0.1rem var(--s-2);
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    background: var(--raised);
    color: var(--ink);
    font-weight: 600;
    text-align: start;
    line-height: 1.25;
    cursor: grab;
    user-select: none;
  }
  button:hover {
    background: var(--sunk);
  }
  button :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
  .away,
  .gone {
    background: var(--away-soft);
    color: var(--away);
  }
  .gone {
    border-style: dashed;
    border-color: var(--away);
  }
  .note {
    font-weight: 400;
  }
  .over {
    outline: 3px solid var(--action);
  }
  .dragged {
    opacity: 0.5;
  }
  @media (pointer: coarse) {
    button {
      min-height: var(--touch);
    }
  }
</style>
