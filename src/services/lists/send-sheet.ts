// Writes an export's file and records the export in the audit trail.
import {type Caller, type Deps, transact} from '#core'
import {type Ctx, sendWorkbook} from '#web'
import {type ExportFileFormat, type SpreadsheetExport, streamSheetChunks, translateSheet} from './sheet.ts'

/**
 * Builds an export file and records the export in the trail. Returns null and records nothing if the sheet has more
 * than `most` rows.
 */
export async function exportSheetFile(
  deps: Pick<Deps, 'db' | 'clock' | 'keys' | 'listeners' | 'invariants'>,
  caller: Caller,
  sheet: SpreadsheetExport,
  {form, most = Number.POSITIVE_INFINITY}: {form: ExportFileFormat; most?: number},
): Promise<{count: number; bytes: Uint8Array} | null> {
  if (sheet.count !== null && sheet.count > most) return null
  let count = 0
  let more = false
  async function* rows() {
    for await (const row of sheet.rows) {
      more = count === most
      if (more) return
      count += 1
      yield row
    }
  }
  const bytes = Buffer.concat(await Array.fromAsync(streamSheetChunks({...sheet, rows: rows()}, form)))
  if (more) return null
  await transact(deps, caller, async (tx) => {
    for (const event of [sheet.eventOf(count)].flat()) tx.record(event)
  })
  return {count, bytes}
}

/** Sends the whole list as a workbook, and records that in the trail. */
export async function sendSpreadsheetExport(ctx: Ctx, deps: Deps, sheet: SpreadsheetExport): Promise<void> {
  const translated = translateSheet(sheet, ctx.state.lang, 'xlsx')
  const taken = await exportSheetFile(deps, ctx.state.caller, translated, {form: 'xlsx'})
  if (taken) sendWorkbook(ctx, translated.name, taken.bytes)
}
