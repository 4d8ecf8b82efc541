/** All that Raft supplies to the page. */
import { raft } from '../../shared/raft/index.ts';
import { defineBasePage } from '../protocol.ts';

export default defineBasePage(raft, {});
