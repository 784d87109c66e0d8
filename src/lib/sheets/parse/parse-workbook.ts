// Reads the sheets of an .xlsx workbook in the thread in which it is called.
import {type Sheet, type SheetLimits, tooManySheetsRefusal} from '#lib/sheets'
import {assertXlsxRowLimit} from './count-rows.ts'
import {readSharedStrings} from './shared-strings.ts'
import {SheetBuilder} from './sheet-builder.ts'
import {readStyles} from './styles.ts'
import {findWorkbookParts} from './workbook-parts.ts'
import {createWorksheetXmlHandler} from './worksheet.ts'
import {scanXml} from './xml.ts'
import {openZipParts} from './zip-parts.ts'

/**
 * Parses an .xlsx workbook, including hidden rows and columns.
 * @throws Refusal invalid if it is damaged or not a workbook; too-large if it exceeds a limit
 */
export async function parseWorkbook(bytes: Uint8Array, limits: SheetLimits): Promise<Sheet[]> {
  const parts = await openZipParts(bytes, limits.inflatedBytes)
  const {sheets, sharedStrings, styles, from1904} = await findWorkbookParts(parts)
  if (sheets.length > limits.sheets) throw tooManySheetsRefusal(limits.sheets)
  const visible = sheets.filter(({hidden}) => !hidden).map(({part}) => part)
  // Open the file again, so that the row count does not use up the decompression limit.
  await assertXlsxRowLimit(await openZipParts(bytes, limits.inflatedBytes), visible, limits.rows)
  const context = {
    ...(sharedStrings
      ? await readSharedStrings(parts.read(sharedStrings))
      : {strings: [], struckStrings: new Set<number>()}),
    styles: styles ? await readStyles(parts.read(styles)) : [],
    from1904,
    kept: new Map<string, string>(),
  }
  const built = new SheetBuilder(limits)
  for (const {name, part, hidden} of sheets) {
    if (!hidden) await scanXml(parts.read(part), createWorksheetXmlHandler(context, built))
    built.endSheet(name, {from1904, hidden})
  }
  return built.sheets
}
