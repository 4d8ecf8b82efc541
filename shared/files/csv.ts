/** What every CSV file needs for a spreadsheet to show users' text as text. */

/** Without this mark, a spreadsheet decodes Chinese text incorrectly. */
export const BYTE_ORDER_MARK = '\uFEFF';

/** Characters that can start a formula in a cell, including their full-width forms. */
export const FORMULA = /^[=+\-@\t\r\n＝＋－＠]/;
