// Reads the file of a ledger and stores its rows. If it runs again, it replaces what it had stored.
import {hash} from 'node:crypto'
import {type Deps, transact} from '#core'
import {orNotFound, Refusal, releasableBytes, release} from '#lib'
import {inWorker, unpack} from '#lib/sheets'
import {type CellProblem, openQuestions} from '#lib/tables'
import {saveImportReading, storedTable} from '#services/imports'
import type {JobRun, JobRunner} from '#services/jobs'
import {deleteSomeRows, insertRows, ledgers} from './ledger.store.ts'
import {ledgerPath} from './ledger.ts'
import type {RowRead, RowsParams, RowsRead} from './read-rows.ts'
import type {LedgerTable} from './tables.ts'
import {tally} from './tally.ts'

const worker = new URL('./read-rows.worker.ts', import.meta.url)
/** A thread that may have less collects its garbage sooner. */
const workerMb = 256
const piecesAtOnce = 4
/** The share of the progress bar for reading the file. */
const reading = 0.6

export const readLedger: JobRunner = async (deps, run) => {
  const {caller, progress, signal} = run
  const ledger = orNotFound(await ledgers.one(deps.db, caller.ability, String(run.payload.ledgerId)))
  progress(0.05, {key: 'ledger.doing.reading'})
  while (await transact(deps, caller, (tx) => deleteSomeRows(tx.db, ledger.id)));
  const {fileHash, ...read} = await readFile(deps, ledger)
  if (read.reading.questions.length === 0) throw new Refusal('invalid', {key: 'table.problem.empty'})
  const problems = problemsOf(read)
  const isWhole = problems.length === 0 && openQuestions(read.reading).length === 0
  const tallied = tally(ledger.id, read)
  for (let at = 0; isWhole && at < read.pieces.length; at += piecesAtOnce) {
    if (signal.aborted) return null
    progress(reading + ((1 - reading) * at) / read.pieces.length, {key: 'ledger.doing.storing'})
    const rows = read.pieces
      .slice(at, at + piecesAtOnce)
      .flatMap((piece) => unpack<RowRead>(piece))
      .map(tallied.add)
    await transact(deps, caller, (tx) => insertRows(tx.db, rows))
  }
  if (read.pieces[0]) release(new Uint8Array(read.pieces[0].buffer))
  const remarks = [...read.reading.remarks, ...(isWhole ? tallied.remarks() : [])]
  const figures = {
    ...tallied.figures(),
    kind: read.kind,
    fileHash,
    sheets: JSON.stringify(read.reading.sheets),
    state: 'read',
  } as const
  return conclude(deps, run, ledger, isWhole ? figures : null, {...read.reading, problems, remarks})
}

async function readFile(deps: Deps, {id, kind}: LedgerTable) {
  const {bytes, answers} = await storedTable(deps, id, releasableBytes)
  const fileHash = hash('sha256', bytes)
  const task = {bytes, kind, answers, today: deps.clock.today()}
  return {
    fileHash,
    ...(await inWorker<RowsParams, never, RowsRead>(worker, task, undefined, {
      handed: [bytes.buffer],
      mostMb: workerMb,
    })),
  }
}

function problemsOf({reading: {problems}, fields, pieces}: RowsRead): CellProblem[] {
  if (problems.length > 0) return problems
  const hasAmounts = fields.some((field) => field === 'amount' || field === 'debit' || field === 'credit')
  if (hasAmounts && pieces.length > 0) return []
  const key = hasAmounts ? 'table.problem.empty' : 'ledger.problem.noAmounts'
  return [{row: 0, column: '', value: '', problem: {key}, hint: null}]
}

async function conclude(
  deps: Deps,
  run: JobRun,
  ledger: LedgerTable,
  figures: Partial<LedgerTable> | null,
  how: RowsRead['reading'],
) {
  const result = {location: ledgerPath(ledger)}
  await transact(deps, run.caller, async (tx) => {
    if (figures) await ledgers.change(tx, await ledgers.locked(tx, ledger.id, ledger.version), figures, 'read')
    await saveImportReading(tx, deps.keys, ledger.id, how)
    await run.conclude(tx, result)
  })
  return result
}
