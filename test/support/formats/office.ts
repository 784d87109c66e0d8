// Makes office files as agencies send them.
import {execFileSync} from 'node:child_process'
import {readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import {type CellObject, utils, write} from '@e965/xlsx'
import {DeletedTextRun, Document, Packer, Paragraph} from 'docx'

export const buildTestWordFile = (...children: Paragraph[]) => Packer.toBuffer(new Document({sections: [{children}]}))

const deletion = {text: '500', id: 1, author: 'ก', date: '2027-01-03T00:00:00Z'}
export const buildWordFileWithTrackedChange = () =>
  buildTestWordFile(new Paragraph({children: [new DeletedTextRun(deletion)]}))

/** Builds a spreadsheet cell with the date 3 January 2027 in the number format `z`. */
export const dateCellWithFormat = (z: string): CellObject => ({t: 'n', v: 46390, z})

/** Builds a workbook with `cells` in one column, and a second, hidden sheet. */
export function buildOneColumnWorkbook(cells: CellObject[], width = 40, bookType: 'xlsx' | 'xls' = 'xlsx'): Buffer {
  // Reset the number formats, or the library would also write those of earlier workbooks.
  const book = {...utils.book_new(), SSF: {0: 'General', 14: 'm/d/yy'}}
  utils.book_append_sheet(book, {...utils.aoa_to_sheet(cells.map((cell) => [cell])), '!cols': [{wch: width}]}, 'a')
  utils.book_append_sheet(book, utils.aoa_to_sheet([['Hidden']]), 'b')
  book.Workbook = {Sheets: [{Hidden: 0}, {Hidden: 1}]}
  return write(book, {type: 'buffer', bookType})
}

const spaces = {
  office: 'office',
  text: 'text',
  style: 'style',
  draw: 'drawing',
  presentation: 'presentation',
  svg: 'svg-compatible',
}
const xmlns = Object.entries(spaces).map(
  ([key, name]) => `xmlns:${key}="urn:oasis:names:tc:opendocument:xmlns:${name}:1.0"`,
)
const slide = (text: string) => `<draw:page draw:style-name="${text}"><draw:frame svg:width="9cm" svg:height="2cm">
<draw:text-box><text:p>${text}</text:p></draw:text-box></draw:frame></draw:page>`

/** Three slides in flat OpenDocument, of which the second is hidden. */
export const slidesXml = `<?xml version="1.0"?><office:document ${xmlns.join(' ')}
 office:mimetype="application/vnd.oasis.opendocument.presentation"><office:automatic-styles>
<style:style style:name="Hidden" style:family="drawing-page"><style:drawing-page-properties presentation:visibility="hidden"/>
</style:style></office:automatic-styles><office:body><office:presentation>${['First', 'Hidden', 'Last'].map(slide).join('')}
</office:presentation></office:body></office:document>`

/** Converts a file to another format with LibreOffice. */
export function saveWithLibreOffice(folder: string, file: string | Buffer, from: string, to: string): Buffer {
  writeFileSync(join(folder, `file.${from}`), file)
  const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`
  execFileSync('soffice', [profile, '--headless', '--convert-to', to, `file.${from}`], {cwd: folder, stdio: 'ignore'})
  return readFileSync(join(folder, `file.${to}`))
}
