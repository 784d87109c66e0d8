import {type Caller, type Deps, transact} from '#core'
import {type Ctx, sendWorkbook} from '#web'
import {piecesOf, type Sheet, type SheetForm} from './sheet.ts'

/** The whole file, recorded in the trail; null, and nothing recorded, when it has more than `most` rows. */
export async function takeSheet(
  deps: Pick<Deps, 'db' | 'clock' | 'keys' | 'listeners'>,
  caller: Caller,
  sheet: Sheet,
  {form, most = Number.POSITIVE_INFINITY}: {form: SheetForm; most?: number},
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
  const bytes = Buffer.concat(await Array.fromAsync(piecesOf({...sheet, rows: rows()}, form)))
  if (more) return null
  await transact(deps, caller, async (tx) => tx.record(sheet.eventOf(count)))
  return {count, bytes}
}

/** Sends the whole list as a workbook, and records that in the trail. */
export async function sendSheet(ctx: Ctx, deps: Deps, sheet: Sheet): Promise<void> {
  const taken = await takeSheet(deps, ctx.state.caller, sheet, {form: 'xlsx'})
  if (taken) sendWorkbook(ctx, sheet.name, taken.bytes)
}
