/** What a server needs to serve every earlier release: today's requests with the retired ones, and a host that can run them. */
import * as v from 'valibot';
import { agendaSchema } from '../../shared/class/steps/table.ts';
import { hunchCommand } from '../../shared/compat/campaign/hunches.ts';
import {
  isRetiredCommand,
  oldClassCommands,
  oldSteps,
  oldStudentCommands,
  type AnyClassCommand,
  type RetiredCommand,
} from '../../shared/compat/class/commands.ts';
import { MIXED_HOST } from '../../shared/compat/host.ts';
import { sheetViews } from '../../shared/compat/sheets/sheets.ts';
import { withFittingSettings } from '../../shared/compat/wire/room-settings.ts';
import { unpackRequest } from '../../shared/compat/wire/step-ids.ts';
import { anySettingsSchema } from '../../shared/engine/room/settings-schema.ts';
import { isPlayable, type BaseProtocols } from '../../shared/full-protocol.ts';
import { code, requestSchemas, type RequestSchemas } from '../../shared/wire/schemas.ts';
import { BONUS_SINCE } from '../../shared/compat/wire/versions.ts';
import {
  checkAccess,
  checkRequirement,
  MANAGE_ACCESS,
  RUN_MEETING_ACCESS,
  type AccessRequirement,
} from '../socket/access.ts';
import { HANDLERS } from '../socket/handlers/all.ts';
import { asInstructor } from '../socket/handlers/preconditions.ts';
import type { Api } from '../socket/caller.ts';
import { OLD_CLIENT_HANDLERS } from './older-clients.ts';
import { OLD_MARKS_HANDLERS, oldUploadsSchema } from './older-marks.ts';

const RETIRED_NEEDS: Readonly<Record<RetiredCommand['type'], AccessRequirement>> = {
  step: RUN_MEETING_ACCESS,
  'next-round': RUN_MEETING_ACCESS,
  freeze: RUN_MEETING_ACCESS,
  show: RUN_MEETING_ACCESS,
  thaw: RUN_MEETING_ACCESS,
  plan: MANAGE_ACCESS,
  collect: MANAGE_ACCESS,
  'drop-sheets': MANAGE_ACCESS,
};

/** Extends a request's schema, so that its `command` may also be one of the `retired` ones. */
function orCommands({ entries }: { readonly entries: v.ObjectEntries }, retired: v.VariantOptions<'type'>) {
  const { options } = entries['command'] as v.VariantSchema<'type', v.VariantOptions<'type'>, undefined>;
  return v.strictObject({ ...entries, command: v.variant('type', [...options, ...retired]) });
}

/** The request schemas of all releases. The current handlers pass a retired command on unread, and `MIXED_HOST` decides it. */
export function allSchemas(protocols: BaseProtocols): RequestSchemas {
  const today = requestSchemas(protocols);
  const plan = v.exactOptional(v.union([agendaSchema(protocols), oldSteps]));
  const wider: Readonly<Record<string, v.GenericSchema>> = {
    arrange: orCommands(today.arrange, [hunchCommand]),
    teach: orCommands(today.teach, oldClassCommands(protocols, code)),
    study: orCommands(today.study, oldStudentCommands(protocols)),
    openClass: v.strictObject({ ...today.openClass.entries, plan }),
    sheets: v.strictObject({}),
  };
  return { ...today, ...wider };
}

const checkAnyAccess: Api['checkAccess'] = (name, payload, sender) => {
  if ((name as string) === 'sheets') return checkRequirement(MANAGE_ACCESS, sender);
  const command = name === 'teach' ? (payload as { command: AnyClassCommand }).command : null;
  return command !== null && isRetiredCommand(command)
    ? checkRequirement(RETIRED_NEEDS[command.type], sender)
    : checkAccess(name, payload, sender);
};

const sheets = asInstructor(({ state, names }) => ({ ok: true, sheets: sheetViews(state, (who) => names.of(who)) }));

export const COMPAT_SERVER_PARTS = {
  host: MIXED_HOST,
  createApi(protocols: BaseProtocols): Api {
    const handlers = { ...HANDLERS, ...OLD_CLIENT_HANDLERS, ...OLD_MARKS_HANDLERS, sheets };
    const schemas = allSchemas(protocols);
    const playable = protocols.filter(isPlayable);
    const outlines = playable.map(({ outline }) => outline);
    const settings = anySettingsSchema(playable);
    const translate: Required<Api>['translate'] = (name, request, { version, class: place }) => {
      const hasSteps = name === 'teach' || name === 'openClass';
      const whole = hasSteps ? unpackRequest(protocols, request, version, place?.classroom.decided) : request;
      return hasSteps || name === 'open' || name === 'arrange'
        ? withFittingSettings(outlines, settings, whole, version)
        : whole;
    };
    const beforeBonus = { ...schemas, uploads: oldUploadsSchema(schemas.uploads) };
    const schemasFor = (version: number): RequestSchemas => (version < BONUS_SINCE ? beforeBonus : schemas);
    return { schemas, schemasFor, translate, checkAccess: checkAnyAccess, handlers };
  },
};
