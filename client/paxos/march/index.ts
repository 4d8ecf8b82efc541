/** All that the march supplies to the page. */
import { march } from '../../../shared/paxos/march/index.ts';
import { definePage } from '../../protocol.ts';
import dashboard from './class/dashboard.ts';
import table from './table.ts';
import road from './replay/road.ts';

export default definePage(march, table, { dashboard, road });
