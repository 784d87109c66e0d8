import type {Deps} from '#core'
import {type Sheet, takeSheet} from '#services/exports'
import {type Ctx, sendWorkbook} from '#web'

/** Sends a list as a workbook and records the download in the trail. */
export async function sendSheet(ctx: Ctx, deps: Deps, sheet: Sheet): Promise<void> {
  const taken = await takeSheet(deps, ctx.state.caller, sheet, {form: 'xlsx'})
  sendWorkbook(ctx, sheet.name, taken?.bytes ?? new Uint8Array())
}
