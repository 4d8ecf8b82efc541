<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import CountsBox from '../meetings/CountsBox.svelte';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import HelpFirst from './HelpFirst.svelte';
  import { peopleOf } from './people.ts';

  /** A step on the dashboard: what the class is doing, and beside it who needs help. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    heading: string;
    /** Opens the room with this code. */
    onroom: (code: string) => void;
    /** Chips beside the heading. */
    status?: Snippet;
    /** Buttons at the end of the heading's row. */
    actions?: Snippet;
    /** The top of the side column. */
    aside?: Snippet;
    children: Snippet;
  }
  let { model, view, heading, onroom, status, actions, aside, children }: Props = $props();
</script>

<div class="step">
  <div class="stack-3">
    <div class="line-2 spread">
      <div class="wrap-2">
        <h2 class="heading-5">{heading}</h2>
        {@render status?.()}
      </div>
      <div class="wrap-2">{@render actions?.()}</div>
    </div>
    {#if view.counting}<CountsBox {model} counting={view.counting} />{/if}
    {@render children()}
  </div>
  <div class="stack-3">
    {@render aside?.()}
    <HelpFirst {model} people={peopleOf(view, [])} {onroom} />
  </div>
</div>

<style>
  .step {
    display: grid;
    gap: 1rem;
    align-items: start;

    @media (min-width: 60rem) {
      grid-template-columns: minmax(0, 1fr) 20rem;
    }
  }
</style>
