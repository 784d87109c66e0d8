// The table that an upload form offers for download: its headings, and perhaps a row to imitate.
import {langs, translator} from '#core'
import {type WrittenCell, writeWorkbook} from '#lib/sheets'
import {type Column, periodSheetName, type Target} from '#lib/tables'
import {type Ctx, sendWorkbook, translatorFor} from '#web'

/** The headings that an export writes for a message, in every language. Give them as a column's `fallback`. */
export const exportedAs = (key: string): string[] => langs.map((lang) => translator(lang)(key))

/** `title` is the key of the message that names the file. The caller must check the permission. */
export async function sendExample(
  ctx: Ctx,
  title: string,
  columns: readonly Pick<Column, 'heading' | 'field'>[],
  row?: Record<string, WrittenCell>,
  target?: Target,
) {
  const t = translatorFor(ctx)
  const headings = columns.map(({heading}) => heading)
  const rows = row ? [columns.map(({field}) => row[field] ?? null)] : []
  const sheet = periodSheetName(target) ?? t('table.example')
  const bytes = await writeWorkbook({sheet, headings, widths: headings.map(() => 24), rows})
  sendWorkbook(ctx, t(title), bytes)
}
