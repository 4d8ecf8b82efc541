/** Loads all catalogues synchronously, for code that renders without a server to fetch from: the build and the tests. */
import { catalogues, textbookWordings } from './catalogues.ts';
import en from './generated/en.json';
import wordings from './generated/textbook.json';
import zh from './generated/zh.json';

Object.assign(catalogues, { en, zh });
Object.assign(textbookWordings, wordings);
