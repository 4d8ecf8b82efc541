<script lang="ts">
  import { m } from '../../../../platform/i18n/generated/messages.js';
</script>

<!-- It stands beside the prompt for as long as the referee stops mistakes. -->
<p class="watched bold">{m.march_watched()}</p>

<style>
  .watched {
    align-self: center;
    width: min-content;
    min-width: 3.25em;
    flex: none;
    padding: 2px var(--s-1);
    border-radius: var(--r-control);
    background: var(--action);
    color: var(--on-action);
    font-size: var(--text-1);
    line-height: 1.1;
    text-align: center;
  }
</style>
