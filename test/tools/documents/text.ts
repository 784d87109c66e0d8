// Extracts the visible text of a print page, and finds defects for which a registry clerk would reject the document.
import {readMessageAreas} from '#core/i18n/translator.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'

/** The document within a print page, without the title that only screen readers announce. */
export const extractDocumentHtml = (html: string): string =>
  /<main.*<\/main>/s.exec(html)?.[0].replace(/<h1 .*?<\/h1>/s, '') ?? ''

/** Writes the item numbers into ordered lists, as a browser would display them. */
const numbered = (html: string) =>
  html.replace(/<ol>.*?<\/ol>/gs, (list) => {
    let count = 0
    return list.replace(/<li>/g, () => `${++count}. `)
  })

/** Converts a document's HTML to plain text: one line for each paragraph or table row, with tabs between cells. */
export function documentToPlainText(sheet: string): string {
  const text = numbered(sheet)
    .replace(/[ \n]+/g, ' ')
    .replace(/<\/(td|th|dt)>|<\/span> ?(?=<span)/g, '\t')
    .replace(/<\/(p|h\d|tr|li|dd)>|<br>/g, '\n')
    .replace(/<[^>]*>/g, '')
  return unescapeTemplateHtml(text)
    .replace(/^ +|[ \t]+$/gm, '')
    .trim()
}

const messageKey = String.raw`(?<![\w./@-])(?:${Object.keys(readMessageAreas('th')).join('|')})(?:\.[A-Za-z][\w-]*)+(?![\w.-]*@)`
const leftover = new RegExp(
  String.raw`\{[^{}\n]*\}|\b(?:undefined|null|NaN|Invalid Date)\b|\[object |${messageKey}`,
  'g',
)

/** Finds placeholders, message keys and missing values, which belong in no document. */
export const findUnfilledPlaceholders = (sheet: string): string[] => documentToPlainText(sheet).match(leftover) ?? []

const signatureBlock = /<div class="sign-line(?: [^"]*)?">.*?<\/div>/gs

/**
 * Finds dotted fill-in lines in a document's body. The header and the signature blocks are ignored, because they are
 * meant to be completed by hand.
 */
export const findDottedLines = (sheet: string): string[] =>
  documentToPlainText(sheet.replace(signatureBlock, '').replace(/<header class="(memo|letter).*?<\/header>/gs, ''))
    .split('\n')
    // A place that is marked for the office's own citation is there on purpose.
    .filter((line) => /\.{4}|…{2}/.test(line.replace(/\.{4,} \(ระบุ/g, '')))

/** Splits a sheet at the head of each order, letter, announcement and memorandum, and drops what precedes the first. */
export function splitOfficialDocuments(sheet: string): string[] {
  const head = /<header class="letter|>บันทึกข้อความ<|<h2 class="slip-name">(?:คำสั่ง|ประกาศ)|<div class="garuda-room/g
  const starts = [...sheet.matchAll(head)].map(({index}) => index)
  const parts = starts.map((start, at) => sheet.slice(start, starts[at + 1]))
  // Drops parts without a subject line, such as an emblem or a mark that precedes a header.
  return parts.filter((part) => documentToPlainText(part).includes('เรื่อง'))
}

/** Whether a document has a signature block with a bracketed name. The blocks of a routing slip do not count. */
export const hasSignature = (document: string): boolean =>
  (document.replace(/<section class="slip">.*/s, '').match(signatureBlock) ?? []).some((block) => /\(.+\)/s.test(block))
