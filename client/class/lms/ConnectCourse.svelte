<script lang="ts">
  import type { LaunchView } from '#shared/wire/lms-view.ts';
  import { m } from '#messages';
  import { recallClassNote } from '../../accounts/class-notes.ts';
  import { ownClasses, recallOwnClass } from '../../accounts/instructor-credentials.ts';
  import { noteLaunchAccess } from '../../accounts/launch-access.ts';
  import { goToDashboard } from '../../platform/browser/navigation.ts';
  import { formatCode } from '../../platform/net/credentials.ts';
  import type { Failure } from '../../platform/net/retry-when-busy.ts';
  import Fault from '../../ui/parts/Fault.svelte';
  import TextField from '../../ui/parts/TextField.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { ROSTER_QUERY } from '../base/dashboard-address.ts';
  import { openClass } from '../people/access/open-class.ts';
  import SignInToTeach from '../people/access/SignInToTeach.svelte';
  import { connectCourse } from './connect-course.ts';

  /** The first teacher who comes from a course starts its class, or picks one of their own. */
  let { launch }: { launch: LaunchView } = $props();

  let codes = $state.raw(ownClasses());
  let password = $state('');
  let needsPassword = $state(false);
  let refusal = $state.raw<Failure | null>(null);
  let isBusy = $state(false);
  /** A class that was started here, so that trying again doesn't start another. */
  let started: string | null = null;

  const isWrongPassword = $derived(refusal?.code === 'wrong-password');

  async function startClass(): Promise<string | Failure> {
    const opened = await openClass(password);
    if (opened.ok) started = opened.code;
    else if (opened.code === 'wrong-password') needsPassword = true;
    return opened.ok ? opened.code : opened;
  }

  async function connect(chosen: string | null): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    const code = chosen ?? (await startClass());
    refusal = typeof code === 'string' ? await connectCourse(code, launch.proof) : code;
    isBusy = false;
    if (typeof code !== 'string' || refusal !== null) return;
    // The teacher gets back in through the course, so the next person's launch may end this browser's access.
    const credential = code === started ? recallOwnClass(code) : null;
    if (credential !== null) noteLaunchAccess(launch, credential);
    await goToDashboard(code, { search: ROSTER_QUERY, replace: true });
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void connect(started);
  }
</script>

<!-- The teacher may open their class's link in another tab. -->
<svelte:window onfocus={() => (codes = ownClasses())} />

<section class="page-body narrow stack-4 one-column">
  <h1 class="heading-6 breaks"><bdi>{launch.title}</bdi></h1>
  <p class="muted large">{m.lms_connect_words()}</p>
  <form class="stack-2" novalidate onsubmit={submit}>
    {#if needsPassword}
      <TextField
        id="class-password"
        kind="password"
        label={m.dashboard_password()}
        bind:value={password}
        error={refusal && isWrongPassword ? refusalWords(refusal) : null}
      />
    {/if}
    <button class="button primary main-button" aria-disabled={isBusy}>{m.lms_start()}</button>
    <SignInToTeach {refusal} />
  </form>
  <Fault of={isWrongPassword ? null : refusal} />
  {#if codes.length > 0}
    <h2 class="heading-4">{m.lms_connect_own()}</h2>
    <ul class="stack-2 one-column">
      {#each codes as code (code)}
        {const name = $derived(recallClassNote(code)?.name ?? '')}
        <li>
          <button class="button main-button breaks" aria-disabled={isBusy} onclick={() => void connect(code)}>
            {#if name !== ''}<bdi>{name}</bdi> ·{/if}
            {formatCode(code)}
          </button>
        </li>
      {/each}
    </ul>
  {/if}
  <p class="small muted">{m.lms_connect_other()}</p>
</section>

<style>
  section {
    padding-block: var(--s-6);
  }
</style>
