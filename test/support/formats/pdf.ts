// Builds PDFs for uploads, and extracts the text of the PDFs that Mukda produces.
import {execFileSync} from 'node:child_process'
import {extractText} from 'unpdf'
import {createPdfKitDocument, drawTextLine, finishPdfDocument} from '#lib/pdf/typeset.ts'
import type {Client} from '../app.ts'
import {isWindows} from '../system/folder.ts'
import {findInstalledProgram} from '../system/installed.ts'

/** Builds a PDF with one page for each text. */
export function buildTestPdf(texts: readonly string[], options: PDFKit.PDFDocumentOptions = {}): Promise<Buffer> {
  const sheet = createPdfKitDocument(options)
  for (const text of texts)
    for (const [at, line] of text.split('\n').entries())
      drawTextLine(at === 0 ? sheet.addPage({size: 'A4'}) : sheet, line, {font: 'regular', size: 14}, 60, 80 + at * 22)
  return finishPdfDocument(sheet)
}

export const buildPdfUpload = async (name: string, ...texts: string[]) => ({
  field: 'files',
  name,
  bytes: await buildTestPdf(texts),
})

/**
 * Extracts the text of each page. Uses Poppler if it is installed, so that the result is independent of Mukda's own PDF
 * library.
 */
export async function extractPdfPages(pdf: Uint8Array): Promise<string[]> {
  // The `pdftotext` that comes with Git for Windows is Xpdf's, not Poppler's.
  if (!isWindows && findInstalledProgram('pdftotext'))
    return execFileSync('pdftotext', ['-raw', '-', '-'], {input: pdf}).toString().split('\f').slice(0, -1)
  const {text} = await extractText(new Uint8Array(pdf))
  return text.map((page) => page.replaceAll(/\u0e4d([\u0e48-\u0e4b]?)\u0e32/g, '$1\u0e33'))
}

export const download = (client: Client, path: string) =>
  fetch(client.url + path, {headers: {cookie: client.cookie ?? ''}})

export const downloadBytes = async (client: Client, path: string) => (await download(client, path)).bytes()

/** Downloads a PDF and returns the text of each page, or an empty list if the request is rejected. */
export async function downloadPdfPages(client: Client, path: string): Promise<string[]> {
  const answer = await download(client, path)
  const bytes = await answer.bytes()
  return answer.ok ? extractPdfPages(bytes) : []
}
