<script lang="ts">
  import type { Trial } from '#shared/protocols/raft/programs/trial.ts';
  import { m } from '#messages';

  /** What the program read, answered, stored and logged in the exchange with this index, which may have got no answer. */
  let { trial, at }: { trial: Trial; at: number } = $props();

  /** A long log's middle is left out. */
  const LONGEST = 1200;

  function json(value: unknown): string {
    // A space after each comma outside a string lets lines break between fields.
    const text = JSON.stringify(value ?? null).replace(/"(?:[^"\\]|\\.)*"|,/g, (token) =>
      token === ',' ? ', ' : token,
    );
    return text.length > LONGEST ? `${text.slice(0, LONGEST / 2)} … ${text.slice(-LONGEST / 2)}` : text;
  }

  const lines = $derived.by(() => {
    const { exchanges, breakdown, observations } = trial;
    const exchange = exchanges[at];
    const input = [m.raft_replay_input(), json(exchange?.input ?? breakdown?.input)];
    const debug = [m.raft_replay_debug(), observations[at]?.debug];
    if (exchange === undefined) return [input, debug];
    const { send, apply, resetTimer } = exchange.output;
    const answer = {
      ...(send.length > 0 && { send }),
      ...(apply.length > 0 && { apply }),
      ...(resetTimer && { resetTimer }),
    };
    const written = exchanges
      .slice(0, at + 1)
      .findLast(({ server, output }) => server === exchange.server && 'store' in output);
    const store = [written === exchange ? m.raft_replay_store() : m.raft_replay_stored(), json(written?.output.store)];
    return [input, [m.raft_replay_output(), json(answer)], store, debug];
  });
</script>

<dl class="small">
  {#each lines.filter(([, text]) => text) as [label, text] (label)}
    <dt class="bold">{label}</dt>
    <dd class="breaks" translate="no">{text}</dd>
  {/each}
</dl>

<style>
  dd {
    margin: 0 0 var(--s-2);
    font: var(--text-1) / 1.4 var(--font-mono);
    white-space: pre-wrap;
  }
</style>
