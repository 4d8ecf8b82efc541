<script lang="ts">
  import type { Verdict } from '../../../shared/engine/game/verdict.ts';
  import { saveText } from '../../platform/browser/save-file.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';

  let { verdict }: { verdict: Verdict } = $props();
</script>

<button class="button" onclick={() => saveText(`${verdict.record}.verdict.json`, JSON.stringify(verdict))}>
  <Icon name="save" />{m.save_verdict()}
</button>
