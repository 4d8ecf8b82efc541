<!-- Marks a rehearsal on a student's page. It sits on the edge of the screen, so that it takes no space from a game. -->
<script lang="ts">
  import { m } from '#messages';
</script>

<p role="note">{m.rehearsal_label()}</p>

<style>
  p {
    position: fixed;
    top: 35%;
    left: 0;
    z-index: 5;
    padding-inline: 0.75em;
    border: 1px solid;
    writing-mode: vertical-rl;
    background: var(--ink);
    color: var(--raised);
    font: 700 var(--text-1) / 1.35 var(--font-body);
    white-space: nowrap;
    pointer-events: none;
  }
</style>
