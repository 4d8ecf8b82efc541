<script lang="ts">
  import { atFort } from '../../../../shared/paxos/march/header.ts';
  import Note from '../../../board/Note.svelte';
  import Stamp from '../../../board/Stamp.svelte';
  import { m } from '../../../i18n/generated/messages.js';
  import { fortName } from '../words.ts';
  import type { AtDesk } from './at-desk.ts';

  let { play, submission, fort, now }: AtDesk = $props();

  const { march } = $derived(play.header);
  const seconds = $derived(Math.ceil(((play.view.treason?.readyAt ?? 0) - now) / 1000));
  const isBarred = $derived(seconds > 0 || atFort(play.view.pages, fort).order !== null);
</script>

<!-- The button is far from where the officer's stamps were, so that a tap meant for them does nothing. -->
<Stamp
  title={m.march_ambush({ fort: fortName(march, fort) })}
  detail={seconds > 0 ? m.march_seconds({ seconds }) : ''}
  aria-disabled={isBarred}
  onpress={() => isBarred || submission.submit({ type: 'ambush', fort })}
/>
<Note tone="warning">
  <div class="stack-1" role="alert">
    <h2 class="heading-3">{m.march_turned()}</h2>
    <p>{m.march_turned_words({ goal: march.goals[1] })}</p>
  </div>
</Note>
