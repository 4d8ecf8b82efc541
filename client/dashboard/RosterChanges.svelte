<script lang="ts">
  import { identifiersOf, type RosterChange, type RosterEntry } from '../../shared/class/roster.ts';
  import { m } from '../i18n/generated/messages.js';
  import { withIdentifier } from '../words/identities.ts';

  /** What an upload will do to the roster, by name. */
  let { change }: { change: RosterChange } = $props();

  const label = (entry: RosterEntry): string => withIdentifier(entry.name, entry);
  const details = (entry: RosterEntry): string =>
    [entry.name, ...identifiersOf(entry), entry.canvasId, entry.section].filter(Boolean).join(' · ');

  const groups = $derived(
    [
      { words: m.roster_change_removed, lines: change.removed.map(label), warns: true },
      {
        words: m.roster_change_changed,
        lines: change.changed.map(({ before, after }) => `${details(before)} → ${details(after)}`),
      },
      { words: m.roster_change_added, lines: change.added.map(label) },
    ].filter(({ lines }) => lines.length > 0),
  );
</script>

{#each groups as { words, lines, warns } (words)}
  {@const heading = words({ count: lines.length })}
  <div>
    <p class="bold" class:fault-text={warns}>{heading}</p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
    <ul class="muted small" tabindex="0" aria-label={heading}>
      {#each lines as line, i (i)}<li>{line}</li>{/each}
    </ul>
  </div>
{/each}
<p>{groups.length === 0 ? m.roster_change_none() : m.roster_change_total({ count: change.roster.length })}</p>

<style>
  ul {
    max-height: 12rem;
    overflow: auto;
    overflow-wrap: anywhere;
  }
</style>
