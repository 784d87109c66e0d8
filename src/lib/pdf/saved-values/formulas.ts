// Removes the formulas of an .xlsx file, so that LibreOffice prints their saved results. A recalculation would change
// TODAY(), and garble TEXT() with a Thai format.

/** Matches a cell's start tag, its formula, and its saved result if it has one. */
const formulaCell =
  /(<(?:\w+:)?c(?:\s[^<>]*)?>\s*)(<(?:\w+:)?f(?:\s[^<>]*?)?(?:\/>|>([^<]*)<\/(?:\w+:)?f>))(\s*<(?:\w+:)?(?:v(?:\s[^<>]*?)?(?:\/>|>([^<]*)<\/(?:\w+:)?v>)|is>))?/g

/** The functions whose result is the same in every program and on every day. */
const arithmetic = /^(SUM(IFS?|PRODUCT)?|SUBTOTAL|AVERAGE|MIN|MAX|COUNT(A|IFS?)?|ROUND(UP|DOWN)?|ABS|IF|AND|OR)$/i

/** Whether a formula that has no saved result is only arithmetic on the workbook's own cells. */
const isArithmetic = (formula: string): boolean =>
  formula
    .replace(/"[^"]*"|'[^']*'/g, '')
    .matchAll(/([\w.]{1,99})\(|[[|]/g)
    .every(([, name = '']) => arithmetic.test(name))

/** Matches the codes in a header or footer that would print the conversion's own date, time, file name or path. */
const conversionCode = /&amp;[DTFZ](?<!&amp;&amp;.)(?=[^<]{0,2000}<\/[\w:]+(?:Header|Footer)>)/g

/**
 * Whether a workbook asks to be calculated on load. Programs that cannot calculate do so, and save 0 as a result.
 */
export const hasPlaceholderResults = (xml: string): boolean => /fullCalcOnLoad=["'](1|true)/.test(xml)

/**
 * Freezes the formulas in one part of a workbook.
 * @throws if a formula has no saved result, and LibreOffice might calculate another one than Excel
 */
export const freezeFormulas = (xml: string, hasPlaceholders: boolean): string =>
  xml
    .replace(formulaCell, (_, cell: string, formula: string, code = '', saved = '', result = '') => {
      const isText = saved.endsWith('is>') || (saved !== '' && /\st=["']str/.test(cell))
      if (result === '' ? isText : !(hasPlaceholders && result === '0')) return cell + saved
      if (!isArithmetic(code)) throw new Error('a formula without a saved result')
      return cell + formula
    })
    .replace(conversionCode, '')
    // LibreOffice would calculate a pivot table again. Without its definition, the table's cells stay as they were saved.
    .replace(/<Relationship\s[^<>]*\/pivotTable["'][^<>]*\/>/g, '')
