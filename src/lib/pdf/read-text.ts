// Reads all of a PDF's text, shown or not. Thai comes out of PDFs with flaws that depend on the program which wrote them.
import type {PDFDocument, PDFPage} from '@cantoo/pdf-lib'
import {getDocumentProxy} from 'unpdf'
import {cleanText, replacePrivateUseCharacters} from '#thai'
import {decodePageContent} from './objects.ts'

type Item = {str: string; hasEOL: boolean} | {type: string; tag?: string}

/** Extracts a PDF's text, ending each page with a form feed. `source` is the same file, already opened with pdf-lib. */
export async function extractPdfText(bytes: Uint8Array, source: PDFDocument): Promise<string> {
  const pdf = await getDocumentProxy(bytes.slice(), {verbosity: 0})
  let text = ''
  for (const [at, page] of source.getPages().slice(0, pdf.numPages).entries()) {
    const {items} = await (await pdf.getPage(at + 1)).getTextContent({includeMarkedContent: true})
    text += `${cleanExtractedText(pageText(items, page))}\f`
  }
  await pdf.loadingTask.destroy()
  return text
}

const isSpan = (item: Item) => 'type' in item && item.type === 'beginMarkedContentProps' && item.tag === 'Span'

/** Returns the `ActualText` of each marked span on a page, which PDF.js ignores. */
function actualTexts(page: PDFPage): (string | null)[] {
  const spans = decodePageContent(page)
    .toString('latin1')
    .matchAll(/\/Span\s{0,9}(<<.{0,2000}?>>|\/\w+)\s{0,9}BDC/gs)
  return Array.from(spans, ([, properties = '']) => {
    const hex = /\/ActualText\s*<feff((?:[\da-f]{4})*)>/i.exec(properties)?.[1]
    return hex === undefined ? null : Buffer.from(hex, 'hex').swap16().toString('utf16le')
  })
}

/**
 * Joins a page's text items, preferring each span's `ActualText`. LibreOffice and Chromium store many Thai letters only
 * there; without it, มุกดาหาร reads มุกด ห ร.
 */
function pageText(items: readonly Item[], page: PDFPage): string {
  const spans = items.filter(isSpan).length
  const actual = spans > 0 ? actualTexts(page) : []
  const replacements = actual.length === spans ? actual : []
  const open: boolean[] = []
  let span = 0
  let text = ''
  for (const item of items) {
    if ('str' in item) text += open.includes(true) ? '' : item.str + (item.hasEOL ? ' ' : '')
    else if (item.type === 'endMarkedContent') open.pop()
    else {
      const replacement = isSpan(item) ? (replacements[span++] ?? null) : null
      text += replacement ?? ''
      open.push(replacement !== null)
    }
  }
  return text
}

export const cleanExtractedText = (text: string) =>
  cleanText(
    replacePrivateUseCharacters(text)
      .replace(/\p{Cc}/gu, ' ')
      // Remove spaces before Thai marks and vowels that cannot begin a word.
      .replace(/ +(?=[\u0e30-\u0e3a\u0e47-\u0e4e])/g, '')
      .toWellFormed(),
  )
