<script lang="ts">
  import { lessonsIn, writeAgendaFile, type AgendaFile } from '#shared/class/material/agenda-file.ts';
  import { readAgendaFile } from '#shared/class/material/read-agenda-file.ts';
  import { FILE_LIMITS, sizeFault } from '#shared/files/text-file.ts';
  import { protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { saveText } from '#client/platform/browser/save-file.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import { agendaFaultWords } from '#client/ui/words/agenda-faults.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { agendaDraftOf } from './agenda-draft.ts';
  import { getPictureUploader } from '#client/platform/net/pictures.ts';
  import { downloadPictures } from '../../base/download-pictures.ts';
  import FileButton from '../../base/parts/FileButton.svelte';

  interface Props extends DashboardProps {
    draft: ReturnType<typeof agendaDraftOf>;
    /** Validates the draft and shows any error, because an invalid agenda's file couldn't be loaded again. */
    check: () => Promise<boolean>;
    onload: (file: AgendaFile) => void;
    say: (words: string, kind?: 'fault') => void;
  }
  let { model, view, draft, check, onload, say }: Props = $props();

  const protocols = classProtocols();
  const upload = getPictureUploader();

  async function save(): Promise<void> {
    if (!(await check())) return;
    const lessons = [...draft.brought];
    for (const { id } of lessonsIn(draft.steps, draft.lessons)) {
      if (lessons.some((one) => one.id === id)) continue;
      const reply = await model.request('lesson', { lesson: id });
      if (!reply.ok) return say(refusalWords(reply), 'fault');
      lessons.push(reply.lesson);
    }
    const { pictures, lacking } = await downloadPictures(draft.steps);
    const text = writeAgendaFile({ ...draft, lessons }, pictures);
    const tooLarge = sizeFault('plan', new Blob([text]).size);
    if (tooLarge !== null) return say(m.plan_file_too_many_pictures({ limit: FILE_LIMITS.plan }), 'fault');
    saveText(`plan-${draft.protocol}-${view.meeting}.json`, text);
    if (lacking === 0) say(m.plan_file_saved());
    else say(m.plan_file_lacks_pictures({ count: lacking }), 'fault');
  }

  async function load(file: File): Promise<void> {
    const refuse = (reason: string): void => say(m.plan_file_refused({ name: file.name, reason }), 'fault');
    try {
      const tooLarge = sizeFault('plan', file.size);
      if (tooLarge !== null) return refuse(agendaFaultWords(tooLarge));
      const read = readAgendaFile(protocols, new Uint8Array(await file.arrayBuffer()));
      if (!read.ok) return refuse(agendaFaultWords(read.fault));
      const isLate = view.agenda.elapsed !== null && read.agenda.protocol !== protocolIdOf(view.settings.room);
      if (isLate) return refuse(m.plan_file_begun({ protocol: protocolIn(protocols, read.agenda).cast.title() }));
      for (const data of Object.values(read.pictures)) {
        say(m.picture_sending());
        const reply = await upload(data);
        if (!reply.ok) return refuse(refusalWords(reply));
      }
      onload(read.agenda);
    } catch {
      refuse(m.file_unread());
    }
  }
</script>

<button class="button plain" type="button" onclick={() => void save()}>{m.plan_file_save()}</button>
<FileButton plain label={m.plan_file_load()} onfile={load} />
