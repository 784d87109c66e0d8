// The thread in which the file of a ledger is read.
import {release} from '#lib'
import {answer, limits, rowsBeside, tooManyRows} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {mostLedgerRows} from './ledger.ts'
import {type RowsAsked, type RowsRead, readRows} from './read-rows.ts'

const most = {...limits, rows: mostLedgerRows + rowsBeside, unpackedRows: 1000}

await answer<RowsAsked & {bytes: Uint8Array}, never, RowsRead>(
  async ({bytes, ...asked}) => {
    const sheets = await parseSheets(bytes, most).catch((error) => {
      throw error.told?.key === 'sheet.tooManyRows' ? tooManyRows(mostLedgerRows) : error
    })
    release(bytes)
    return readRows(sheets, asked)
  },
  ({pieces}) => pieces.map(({buffer}) => buffer as ArrayBuffer),
)
