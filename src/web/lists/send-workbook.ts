// Sends a workbook as a download with a Thai file name.
import type {Ctx} from '../http/context.ts'

export function sendWorkbook(ctx: Ctx, name: string, bytes: Uint8Array): void {
  const file = `${name}.xlsx`
  // The fallback name is for clients that do not support `filename*`, and must be ASCII.
  ctx.attachment(file, {fallback: /^[ -~]*$/.test(file) ? file : 'workbook.xlsx'})
  ctx.type = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'
  ctx.body = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}
