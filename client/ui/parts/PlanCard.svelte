<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import Icon from './Icon.svelte';
  import type { PlanLine, PlanSection } from './plan-sections.ts';

  /** A plan as pseudocode. Lines are named by their ids. */
  interface Props {
    plan: readonly PlanSection[];
    active?: readonly string[];
    faulty?: readonly string[];
    /** The lines that a repair has just added or changed. */
    added?: readonly string[];
    /** Shows only the active lines, until the reader unfolds the rest. */
    folded?: boolean;
    /** The editable lines. `control` renders each around the words that it is given. The other lines are then muted. */
    unlocked?: readonly string[];
    control?: Snippet<[line: PlanLine, words: Snippet<[PlanLine]>]>;
  }
  let { plan, active = [], faulty = [], added = [], folded = false, unlocked = [], control }: Props = $props();

  /** Each line carries its role. Shown alone without it, a line would read as an instruction to the reader. */
  const lines = $derived(plan.flatMap(({ name, lines }) => lines.map((line) => ({ ...line, role: name }))));
  const running = $derived(lines.filter(({ id }) => active.includes(id)));
</script>

{#snippet words({ id, text, term }: PlanLine, role?: string)}
  <span>
    {#if faulty.includes(id)}
      <b class="mark">{m.pseudocode_mark_faulty()}</b>
    {:else if added.includes(id)}
      <b class="mark">{m.pseudocode_mark_added()}</b>
    {:else if role !== undefined}
      <b class="rule">{m.pseudocode_mark_rule({ role })}</b>
    {/if}
    {text}
  </span>
  {#if term !== '' && !text.includes(term)}<i class="term">{term}</i>{/if}
{/snippet}

{#snippet whole()}
  <div class="whole card">
    {#each plan as { name, term, lines: own } (name)}
      <p class="role">
        <b>{name}</b>
        {#if term !== ''}<i class="term">{term}</i>{/if}
      </p>
      <ol aria-label={name}>
        {#each own as line (line.id)}
          {const isControl = $derived(unlocked.includes(line.id))}
          <li
            class={{
              line: !isControl,
              locked: !isControl && unlocked.length > 0,
              active: active.includes(line.id),
              faulty: faulty.includes(line.id),
              added: added.includes(line.id),
            }}
            aria-current={active.includes(line.id) ? 'step' : undefined}
          >
            {#if isControl}{@render control?.(line, words)}{:else}{@render words(line)}{/if}
          </li>
        {/each}
      </ol>
    {/each}
  </div>
{/snippet}

<div class="pseudocode">
  {#if folded}
    <details>
      <summary class="card">
        <span class="running">
          {#each running as line (line.id)}
            <span class={['line', { faulty: faulty.includes(line.id), added: added.includes(line.id) }]}>
              {@render words(line, line.role)}
            </span>
          {:else}
            <span class="line bold">{m.pseudocode_unfold()}</span>
          {/each}
        </span>
        <Icon name="down" />
      </summary>
      {@render whole()}
    </details>
  {:else}
    {@render whole()}
  {/if}
</div>

<style>
  .pseudocode,
  .pseudocode :lang(zh) {
    min-width: 0;
    font-size: var(--plan-size, var(--text-1));
    line-height: 1.3;
  }
  .whole {
    padding: var(--s-1) 0;
  }
  .role {
    padding: 0.2em var(--s-2) 0.1em;
  }
  .line {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
    gap: var(--s-2);
    padding: 0.15em var(--s-2) 0.15em var(--s-4);
  }
  .term {
    flex: none;
    color: var(--ink-3);
    font: 1em / 1.3 var(--font-body);
  }
  .rule {
    display: inline-block;
  }
  .locked {
    color: var(--ink-2);
  }
  li .term,
  .line .term {
    padding-inline: 0.4em;
    border: 1px solid color-mix(in srgb, currentColor 45%, transparent);
    border-radius: var(--r-round);
    font-size: max(0.9em, var(--text-1));
  }
  .added {
    background: var(--army-3-soft);
    box-shadow: inset 4px 0 var(--army-3);
  }
  .faulty {
    background: var(--violation-soft);
    box-shadow: inset 4px 0 var(--violation);
  }
  .added .term,
  .faulty .term {
    color: var(--ink-2);
  }
  .active:not(.faulty) {
    background: var(--action);
    color: var(--on-action);
  }
  .active:not(.faulty) .term {
    color: inherit;
  }
  summary {
    display: flex;
    align-items: center;
    min-height: var(--touch);
    padding-right: var(--s-2);
    cursor: pointer;
    list-style: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  .running {
    flex: 1;
    min-width: 0;
  }
  .running .line {
    padding-left: var(--s-2);
  }
  [open] > summary :global(.icon) {
    transform: rotate(180deg);
  }
  @media (forced-colors: active) {
    .added {
      border-left: 6px double;
    }
    .faulty {
      border-left: 6px solid;
      text-decoration: underline wavy;
    }
  }
</style>
