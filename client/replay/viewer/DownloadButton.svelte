<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import { fortBody } from './forts.ts';
  import type { Session } from './open-session.ts';
  import { downloadSession } from '../library/library.ts';
  import type { StoredSession } from '../library/stored-session.ts';

  /** Downloads a stored game that is open as `session`, or one of its forts. */
  let { stored, session, fort }: { stored: StoredSession; session: Session; fort: number | null } = $props();

  function download(): void {
    const body = fort === null ? stored.body : fortBody(session, fort);
    if (body !== null) downloadSession({ card: stored.card, body }, fort);
  }
</script>

<button class="button" onclick={download}><Icon name="save" />{m.library_save()}</button>
