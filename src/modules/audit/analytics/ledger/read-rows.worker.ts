// The thread in which the file of a ledger is read.
import {Refusal, release} from '#lib'
import {answer, limits, rowsBeside, tooManyRows} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {mostLedgerRows} from './ledger.ts'
import {type RowsParams, type RowsRead, readRows} from './read-rows.ts'

const most = {...limits, rows: mostLedgerRows + rowsBeside, unpackedRows: 1000}

await answer<RowsParams & {bytes: Uint8Array}, never, RowsRead>(
  async ({bytes, ...params}) => {
    const sheets = await parseSheets(bytes, most).catch((error) => {
      throw error instanceof Refusal && error.reason.key === 'sheet.tooManyRows' ? tooManyRows(mostLedgerRows) : error
    })
    release(bytes)
    return readRows(sheets, params)
  },
  ({pieces}) => pieces.slice(0, 1).map(({buffer}) => buffer as ArrayBuffer),
)
