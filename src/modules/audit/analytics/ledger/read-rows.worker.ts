// The thread in which the file of a ledger is read.
import {Refusal, releaseBuffer} from '#lib'
import {extraRowAllowance, serveWorkerTasks, sheetLimits, tooManyRowsRefusal} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {maxLedgerRows} from './ledger.ts'
import {type LedgerParseOptions, type ParsedLedger, parseLedgerRows} from './read-rows.ts'

const ledgerLimits = {...sheetLimits, rows: maxLedgerRows + extraRowAllowance, unpackedRows: 1000}

await serveWorkerTasks<LedgerParseOptions & {bytes: Uint8Array}, never, ParsedLedger>(
  async ({bytes, ...params}) => {
    const sheets = await parseSheets(bytes, ledgerLimits).catch((error) => {
      throw error instanceof Refusal && error.reason.key === 'sheet.tooManyRows'
        ? tooManyRowsRefusal(maxLedgerRows)
        : error
    })
    releaseBuffer(bytes)
    return parseLedgerRows(sheets, params)
  },
  ({pieces}) => pieces.slice(0, 1).map(({buffer}) => buffer as ArrayBuffer),
)
