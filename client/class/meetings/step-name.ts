/** The name of a kind of step. A page that imports this loads every message that begins with `plan_`. */
import { messageFor } from '../../ui/words/by-id.ts';

export const agendaStepName = (kind: string): string => messageFor(`plan_${kind}`) ?? kind;
