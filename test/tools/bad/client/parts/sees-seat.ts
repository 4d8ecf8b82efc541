import { seat } from '../seat/sees-page.ts';

export const part = seat;
