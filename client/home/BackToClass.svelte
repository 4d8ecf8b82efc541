<script lang="ts">
  import { ownClasses } from '../net/instructor-credentials.ts';
  import { m } from '../i18n/generated/messages.js';
  import { formatCode } from '../net/credentials.ts';
  import Icon from '../parts/Icon.svelte';

  /** A link back to a closed dashboard, at the top of the page. Hidden if this browser has led no class. */
  const [latest, ...others] = ownClasses();
</script>

{#if latest !== undefined}
  <a class="own-class" href={others.length > 0 ? '/desk' : `/desk/${latest}`}>
    <Icon name="host" />{others.length > 0 ? m.desk_back_mine() : m.desk_back_to({ code: formatCode(latest) })}
  </a>
{/if}

<style>
  a {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--s-2);
    min-height: 3.25rem;
    padding: var(--s-1) var(--s-4);
    background: var(--lantern);
    color: #241d14;
    font: 700 var(--text-4) / 1.25 var(--font-display);
    text-decoration: underline;
    text-underline-offset: 4px;
  }
</style>
