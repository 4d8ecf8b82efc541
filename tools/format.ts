import { runPackage } from './command.ts';

process.exitCode = await runPackage('oxfmt/bin/oxfmt', []);
