<script lang="ts">
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import { formatCode, type Credential } from '../platform/net/credentials.ts';
  import { goToDashboard } from '../platform/browser/navigation.ts';
  import DashboardNote from '../class/people/access/DashboardNote.svelte';
  import OpenClass from '../class/whole/dashboard/OpenClass.svelte';
  import { ownClasses } from '../accounts/instructor-credentials.ts';
  import LoadClassButton from '../class/material/LoadClassButton.svelte';
  import { recallClassNote } from '../accounts/class-notes.ts';
  import { recallAccount } from '../accounts/campus-account.ts';
  import { fullDayWords } from '../ui/words/dates.ts';

  const codes = ownClasses();
  const tied = recallAccount()?.classes ?? [];
</script>

<DashboardNote
  title={m.dashboard_mine()}
  heading={m.dashboard_mine()}
  code=""
  onrecovered={({ code }: Credential) => void goToDashboard(code)}
>
  {#if codes.length > 0}
    <ul class="stack-2">
      {#each codes as code (code)}
        {const note = $derived(recallClassNote(code))}
        {const name = $derived(note?.name ?? tied.find((one) => one.code === code)?.name ?? '')}
        <li>
          <a class="card spread pad-4 breaks" href={withBase(`/desk/${code}`)}>
            <bdi class="heading-4">{name || formatCode(code)}</bdi>
            {#if name}<span class="muted">{formatCode(code)}</span>{/if}
            {#if note?.until}
              {const day = $derived(fullDayWords(note.until))}
              <span class="small quiet until">
                {note.until > Date.now() ? m.dashboard_mine_until({ day }) : m.dashboard_mine_overdue({ day })}
              </span>
            {/if}
          </a>
        </li>
      {/each}
    </ul>
  {/if}
  <div class="stack-2"><OpenClass /><LoadClassButton /></div>
  <p>{m.dashboard_mine_other()}</p>
</DashboardNote>

<style>
  a {
    gap: var(--s-1) var(--s-3);
    color: inherit;
    text-decoration: none;
  }
  a:hover bdi {
    text-decoration: underline;
  }
  .until {
    flex-basis: 100%;
  }
</style>
