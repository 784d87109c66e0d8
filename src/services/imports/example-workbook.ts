// The empty table that an upload form offers for download.
import {writeWorkbook} from '#lib/sheets'
import type {Column} from '#lib/tables'
import {type Ctx, sendWorkbook, translatorFor} from '#web'

/** `title` is the key of the message that names the file. The caller must check the permission. */
export async function sendExample(ctx: Ctx, title: string, columns: readonly Pick<Column, 'heading'>[]) {
  const t = translatorFor(ctx)
  const headings = columns.map(({heading}) => heading)
  const bytes = await writeWorkbook({sheet: t('table.example'), headings, widths: headings.map(() => 24), rows: []})
  sendWorkbook(ctx, t(title), bytes)
}
