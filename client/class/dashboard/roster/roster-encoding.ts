/**
 * Guesses a roster's text encoding. General-purpose detectors are trained on prose and often fail on a short list of
 * names, so this one decodes the file in each encoding and asks which result looks most like names.
 */
import { decodeStrictly, unicodeOf } from '../../../../shared/files/text-file.ts';

/** The browser's label of each encoding, and a display name that is the same in every language. */
export const ENCODING_NAMES = {
  'utf-8': 'UTF-8',
  'utf-16le': 'UTF-16 LE',
  'utf-16be': 'UTF-16 BE',
  gb18030: 'GBK · 简体中文',
  big5: 'Big5 · 繁體中文',
  shift_jis: 'Shift-JIS · 日本語',
  'euc-jp': 'EUC-JP · 日本語',
  'euc-kr': 'EUC-KR · 한국어',
  'windows-1252': 'Windows-1252 · Français, Deutsch, Español',
  'windows-1250': 'Windows-1250 · Polski, Čeština, Magyar',
  'windows-1251': 'Windows-1251 · Кириллица',
  'windows-1253': 'Windows-1253 · Ελληνικά',
  'windows-1254': 'Windows-1254 · Türkçe',
  'windows-1255': 'Windows-1255 · עברית',
  'windows-1256': 'Windows-1256 · العربية',
  'windows-1257': 'Windows-1257 · Lietuvių, Latviešu',
  'windows-1258': 'Windows-1258 · Tiếng Việt',
  'windows-874': 'Windows-874 · ไทย',
  macintosh: 'Mac Roman',
} as const;
export type Encoding = keyof typeof ENCODING_NAMES;
export const ENCODINGS = Object.keys(ENCODING_NAMES) as readonly Encoding[];

export function decodeText(bytes: Uint8Array, encoding: Encoding): string {
  return new TextDecoder(encoding).decode(bytes);
}

/** An encoding, the script of its names, and for each of its languages the letters that names and headings use most. */
type Profile = readonly [encoding: Encoding, script: RegExp, ...frequent: string[]];

const LATIN = /[\p{Script=Latin}\u0300-\u0323]/u;
const HAN = /\p{Script=Han}/u;
const JAPANESE = /[\p{Script=Han}\u3041-\u30FF]/u;
const JAPANESE_NAMES =
  '氏名前姓学籍生番号佐藤鈴木高橋田中伊渡辺山本村小林加吉口松井上清水崎森池川石島野原岡太郎子美花一大翔健菜愛優真奈介也香' +
  'あいうかきくこさしたちなのはひまみゆらりんアイカサスタトドメラリルレンー';
const WESTERN = ['äöüßé', 'éèêëçïîôâà', 'áéíóúñü', 'ãõáéíóúçâêô', 'æøåé', 'åäöé', 'àèéìòù'];

/** The earlier profile wins a tie. */
const PROFILES: readonly Profile[] = [
  ['windows-1252', LATIN, ...WESTERN],
  [
    'gb18030',
    HAN,
    '姓名学号生班级序王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董袁潘于蒋蔡余杜叶程苏魏吕丁任沈' +
      '姚卢姜崔钟谭陆汪范金欧阳伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平刚华文小晓子宇浩然欣怡涵轩雨佳思嘉俊博婷雪慧建国志海天一三',
  ],
  [
    'big5',
    HAN,
    '姓名學號生班級系陳林黃張李王吳劉蔡楊許鄭謝郭洪曾邱廖賴周徐蘇葉莊呂江何蕭羅高潘簡朱鍾彭游詹胡施沈余趙梁歐陽' +
      '怡君志明雅婷家豪俊傑宏偉淑芬美玲惠文建冠宇承恩宗翰佳欣郁庭柏彥廷子小大華',
  ],
  ['shift_jis', JAPANESE, JAPANESE_NAMES],
  [
    'euc-kr',
    /\p{Script=Hangul}/u,
    '이름성명학번김박최정강조윤장임한오서신권황안송류전홍고문양손배백허유남심노하민준지현우영수진은희연예도주원재호철길동혜경미승아',
  ],
  ['euc-jp', JAPANESE, JAPANESE_NAMES],
  ['windows-1250', LATIN, 'ąćęłńóśźż', 'áčďéěíňřšťúůýžľ', 'áéíóöőúüű', 'čćđšž', 'ăâîşţ'],
  ['windows-1254', LATIN, 'çğıİöşü'],
  ['windows-1257', LATIN, 'ąčęėįšųūž', 'āčēģīķļņšūž'],
  ['windows-1258', LATIN, 'ăâđêôơưàáéíóùú\u0300\u0301\u0303\u0309\u0323'],
  ['windows-1251', /\p{Script=Cyrillic}/u, 'аеиійклмнорствяд'],
  ['windows-1253', /\p{Script=Greek}/u, 'αάεηήιίκλμνοόπρςτυ'],
  ['windows-1255', /\p{Script=Hebrew}/u, 'אבדהוילמןנרש'],
  ['windows-1256', /\p{Script=Arabic}/u, 'اأبةحدرسعلمنوي'],
  ['windows-874', /\p{Script=Thai}/u, 'กชณดนพมยรวสอัาิีุเ์'],
  ['macintosh', LATIN, ...WESTERN],
];

const SAMPLE = 1000;

export function guessEncoding(bytes: Uint8Array): Encoding {
  const unicode = unicodeOf(bytes);
  const hasMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  if (unicode !== 'utf-8' || hasMark || decodeStrictly(bytes, unicode) !== null) return unicode;
  let best = { encoding: unicode as Encoding, score: -Infinity };
  for (const [encoding, script, ...languages] of PROFILES) {
    const text = decodeStrictly(bytes, encoding);
    if (text === null) continue;
    const score = Math.max(
      ...languages.map((frequent) => likeness(text, script, frequent, rareScore(encoding, script))),
    );
    if (score > best.score) best = { encoding, score };
  }
  return best.encoding;
}

/** The score of a letter that is not frequent. Western classes mix many languages, and Han has thousands of letters. */
function rareScore(encoding: Encoding, script: RegExp): number {
  if (encoding === 'windows-1252') return 0.8;
  return script.test('山한') ? 0.55 : 0.2;
}

/** How much the characters outside ASCII look like parts of names, from -1 to 1. */
function likeness(text: string, script: RegExp, frequent: string, rare: number): number {
  let sum = 0;
  let count = 0;
  for (const { 0: letter, index } of text.matchAll(/[^\0-\x7F]/gu)) {
    const before = text[index - 1] ?? '';
    const after = text[index + 1] ?? '';
    if (/[\u00A0\u3000’“”–·・，、：（）]/.test(letter)) sum += 0.5;
    else if (!script.test(letter) || isMisplaced(before, letter, after, script)) sum -= 1;
    else sum += frequent.includes(letter) || frequent.includes(letter.toLowerCase()) ? 1 : rare;
    count += 1;
    if (count === SAMPLE) break;
  }
  return sum / count;
}

/** Typical results of a wrong encoding: a capital inside a word, a word of accents only, or two scripts in one word. */
function isMisplaced(before: string, letter: string, after: string, script: RegExp): boolean {
  if (/\p{Ll}\p{Lu}|\p{Lu}\p{Lu}\p{Ll}/u.test(before + letter + after)) return true;
  return /[a-z]/i.test(before + after) !== (script === LATIN);
}
