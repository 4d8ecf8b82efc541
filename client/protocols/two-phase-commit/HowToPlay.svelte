<script lang="ts">
  import { m } from '#messages';
</script>

<p>{m.tpc_rules_goal()}</p>
<ol class="stack-1">
  <li>{m.tpc_rules_vote()}</li>
  <li>{m.tpc_rules_decide()}</li>
  <li>{m.tpc_rules_wait()}</li>
</ol>

<style>
  ol {
    padding-left: 1.4em;
    list-style: decimal;
  }
</style>
