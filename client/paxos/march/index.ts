/** All that the march supplies to the page. */
import { hosted } from '../../../shared/paxos/march/hosted.ts';
import { definePage } from '../../protocol.ts';
import table from './table.ts';
import road from './replay/road.ts';

export default definePage(hosted, table, { road });
