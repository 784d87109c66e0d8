// The template workbook that an upload form offers for download, with the headings and an optional example row.
import {langs, translator} from '#core'
import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {type Column, type ImportTarget, periodSheetName} from '#lib/tables'
import {type Ctx, sendWorkbook, translatorFor} from '#web'

/**
 * Returns a heading's translation in every language. Use the result as a column's `fallback`, so that an exported file
 * can be imported.
 */
export const listExportedHeadings = (key: string): string[] => langs.map((lang) => translator(lang)(key))

/**
 * Sends a template workbook as a download. `title` is the message key of the file name. The caller must check the
 * permission.
 */
export async function sendExampleWorkbook(
  ctx: Ctx,
  title: string,
  columns: readonly Pick<Column, 'heading' | 'field'>[],
  row?: Record<string, ExportCellValue>,
  target?: ImportTarget,
) {
  const t = translatorFor(ctx)
  const headings = columns.map(({heading}) => heading)
  const rows = row ? [columns.map(({field}) => row[field] ?? null)] : []
  const sheet = periodSheetName(target) ?? t('table.example')
  const bytes = await writeWorkbook({sheet, headings, widths: headings.map(() => 24), rows})
  sendWorkbook(ctx, t(title), bytes)
}
