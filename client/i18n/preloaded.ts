/** Loads both catalogues synchronously, for code that renders without a server to fetch from: the build and the tests. */
import { catalogues } from './catalogues.ts';
import en from './generated/en.json';
import zh from './generated/zh.json';

Object.assign(catalogues, { en, zh });
