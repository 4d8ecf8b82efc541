import { page } from '../pages/page.ts';

export const seat = page;
