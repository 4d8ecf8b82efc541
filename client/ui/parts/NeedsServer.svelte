<script lang="ts">
  import { m } from '#messages';

  /** Shown on the static site. It explains how to start a server for the features that need one. */
</script>

<div class="stack-2">
  <p><code translate="no">npm start</code></p>
  <p>{m.serverless_then()}</p>
</div>
