<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { backPress, nextPress } from './next-press.ts';

  /**
   * The button that advances the class. A step can be undone for ten seconds.
   * Ending a game cannot be undone, so the button waits five seconds first.
   */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Called after a press, so the page can show the new step. */
    onnext: () => void;
    /** Called on a press after the last step. */
    onresults: () => void;
  }
  let { model, view, onnext, onresults }: Props = $props();

  const next = $derived(nextPress(model, view));
  const back = $derived(backPress(model, view));
</script>

<div class="next">
  <div class="links">
    {#if back !== null}<button class="back bare-button" type="button" onclick={() => void model.teach(back.command)}>
        {m.plan_back()}
      </button>{/if}
  </div>
  {#if next === null}
    <button class="go" type="button" onclick={onresults}>
      <span><i>{m.plan_over_all()}</i><b>{m.plan_results()}</b></span>
    </button>
  {:else}
    <button class="go" type="button" onclick={() => void model.teach(next.command).then(onnext)}>
      <span>
        <i>{m.plan_next()}</i><b>{next.name}</b><small class="ends">{next.warning}</small><small>{next.hint}</small>
      </span>
    </button>
  {/if}
</div>

<style>
  .links {
    display: flex;
    flex-wrap: wrap;
  }
  .go {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-3);
    width: 100%;
    min-height: 5.25rem;
    padding: var(--s-2) var(--s-4);
    border: 0;
    border-radius: var(--r-control);
    background: #fdf9f0;
    box-shadow: 0 4px 0 var(--valley-deep);
    color: #241d14;
    text-align: start;
    cursor: pointer;
  }
  .go:hover {
    background: #fffefa;
  }
  /* The label changes automatically. A press that began on a removed element would be lost. */
  .go > :global(*) {
    pointer-events: none;
  }
  .go span {
    display: grid;
    min-width: 0;
  }
  i {
    font: var(--slanted) 400 0.9375rem / 1.2 var(--font-display);
    color: #50463a;
  }
  b {
    font: 700 1.625rem / 1.15 var(--font-display);
  }
  small {
    font-size: 0.875rem;
    line-height: 1.3;
    color: #50463a;
  }
  .ends {
    font-weight: 700;
    color: #241d14;
  }
  .go.skips {
    background: var(--valley);
    box-shadow: inset 0 0 0 1px var(--on-valley-2);
    color: var(--on-valley);
  }
  .skips i,
  .skips small {
    color: inherit;
  }
  .go > b {
    white-space: nowrap;
  }
  .go :global(.icon) {
    flex: none;
    width: 1.9rem;
    height: 1.9rem;
  }
  .back {
    margin-left: auto;
  }
  .back,
  .skip-ahead {
    min-height: var(--touch);
    padding: 0 var(--s-2);
    color: var(--on-valley);
    font-weight: 600;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .next :focus-visible {
    outline-color: var(--lantern);
  }
  @media (forced-colors: active) {
    .go {
      border: 3px solid;
    }
    .go.skips {
      border-width: 1px;
    }
  }
</style>
