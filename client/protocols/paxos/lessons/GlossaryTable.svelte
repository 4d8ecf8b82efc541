<script lang="ts">
  import { m } from '#messages';
  import { GLOSSARY_TERMS } from '../words/glossary.ts';
</script>

<dl>
  {#each GLOSSARY_TERMS as { army, paxos, symbol, meaning } (meaning)}
    <div class="ruled">
      <dt>
        <b class="heading-3 capital breaks">{army()}</b>
        <span class="bold"><span class="hidden">{m.glossary_paxos()}</span>{paxos()}</span>
        <code class="muted small breaks"><span class="hidden">{m.glossary_symbol()}</span>{symbol}</code>
      </dt>
      <dd class="muted">{meaning()}</dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    display: grid;
  }
  div:first-child {
    border-top: 0;
  }
  dt {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.1fr) minmax(0, 0.9fr);
    gap: 0 var(--s-3);
    align-items: baseline;
  }
  /* Otherwise a full-width bracket at the end of a line hangs out of its column. */
  b {
    text-spacing-trim: space-all;
  }
  dd {
    line-height: 1.4;
  }
  @media print {
    div {
      padding: 0.5mm 0;
      break-inside: avoid;
    }
    dt {
      display: flex;
      flex-wrap: wrap;
      gap: 0 2mm;
    }
    b,
    code {
      font-size: inherit;
      line-height: 1.25;
    }
    dd {
      line-height: 1.25;
    }
  }
</style>
