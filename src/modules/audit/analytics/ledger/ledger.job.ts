// The job that parses a ledger's file and stores its rows. A rerun replaces the rows stored before.

import {createHash, hash} from 'node:crypto'
import {type Deps, transact} from '#core'
import {allocateReleasableBuffer, orNotFound, Refusal, releaseBuffer} from '#lib'
import {runInWorker, unpackRows} from '#lib/sheets'
import {buildAuditImportTarget, type CellProblem, type ImportRemark, listUnansweredImportQuestions} from '#lib/tables'
import {loadExpectedImportAgency} from '#modules/personnel'
import {loadUploadedFile, saveImportParseResult} from '#services/imports'
import type {JobRun, JobRunner} from '#services/jobs'
import {engagementById} from '../../fieldwork/engagement/engagement.store.ts'
import {deleteLedgerRowBatch, insertLedgerRows, ledgers} from './ledger.store.ts'
import {getLedgerReconciliationField, ledgerFields, ledgerPath, moneyFields} from './ledger.ts'
import type {LedgerParseOptions, ParsedLedger, ParsedLedgerRow} from './read-rows.ts'
import {applySideMark} from './side-marks.ts'
import type {LedgerTable, NewLedgerRow} from './tables.ts'

/**
 * Creates an accumulator that numbers and completes a ledger's rows in file order, and calculates the totals and hash
 * used to reconcile and identify the ledger.
 */
export function createLedgerAccumulator(
  ledgerId: string,
  {fields: present, turned, marks}: Pick<ParsedLedger, 'fields' | 'turned' | 'marks'>,
) {
  const hasSides = present.includes('debit') || present.includes('credit')
  const isDerived = hasSides && !present.includes('amount')
  const fields = ledgerFields.filter((field) => present.includes(field) || (isDerived && field === 'amount'))
  const hash = createHash('sha256')
  const sums = {opening: 0, debit: 0, credit: 0, amount: 0}
  let rowCount = 0
  let unreadCount = 0
  let size = 0
  let firstDay: string | null | undefined
  let lastDay: string | null | undefined
  return {
    /**
     * Completes one row and adds it to the totals.
     * @throws Refusal invalid if the totals exceed the safe integer range
     */
    add(read: ParsedLedgerRow): NewLedgerRow {
      const row = {ledgerId, line: ++rowCount, ...(marks ? applySideMark(read, marks) : read)}
      for (const field of read.side ? [] : turned) row[field] &&= -row[field]
      if (isDerived && !/"(?:opening|debit|credit)":/.test(row.unread ?? ''))
        row.amount = (row.opening ?? 0) + (row.debit ?? 0) - (row.credit ?? 0)
      for (const field of moneyFields) {
        sums[field] += row[field] ?? 0
        size += Math.abs(row[field] ?? 0)
      }
      if (!Number.isSafeInteger(size)) throw new Refusal('invalid', {key: 'ledger.problem.sumTooLarge'})
      if (row.unread) unreadCount += 1
      if (row.day && (!firstDay || row.day < firstDay)) firstDay = row.day
      if (row.day && (!lastDay || row.day > lastDay)) lastDay = row.day
      hash.update(`${fields.map((field) => row[field]).join('\t')}\n`)
      return row
    },

    figures: () => ({
      fields: JSON.stringify(fields),
      rowsHash: hash.digest('hex'),
      rowCount,
      unreadCount,
      total: sums[getLedgerReconciliationField(fields)],
      firstDay: firstDay ?? null,
      lastDay: lastDay ?? null,
    }),

    remarks(): ImportRemark[] {
      const {debit, credit} = sums
      const isUneven = fields.includes('debit') && fields.includes('credit') && debit !== credit
      return [
        ...turned.map((field) => ({key: `ledger.remark.turned.${field}`})),
        ...(isDerived ? [{key: 'ledger.remark.derived'}] : []),
        ...(isUneven ? [{key: 'ledger.remark.uneven', values: {debit, credit, by: Math.abs(debit - credit)}}] : []),
      ].map((problem) => ({problem}))
    },
  }
}

const worker = new URL('./read-rows.worker.ts', import.meta.url)
/** The worker's memory limit. A lower limit makes the thread collect garbage sooner. */
const workerMb = 256
const chunksPerTransaction = 4
/** The share of the progress bar for reading the file. */
const parsingProgressShare = 0.6

export const importLedgerFile: JobRunner = async (deps, run) => {
  const {caller, progress, signal} = run
  const ledger = orNotFound(await ledgers.one(deps.db, caller.ability, String(run.payload.ledgerId)))
  progress(0.05, {key: 'ledger.doing.reading'})
  while (await transact(deps, caller, (tx) => deleteLedgerRowBatch(tx.db, ledger.id)));
  const {fileHash, ...read} = await readFile(deps, ledger)
  if (read.reading.questions.length === 0) throw new Refusal('invalid', {key: 'table.problem.empty'})
  const problems = validateParsedLedger(read)
  const isWhole = problems.length === 0 && listUnansweredImportQuestions(read.reading).length === 0
  const tallied = createLedgerAccumulator(ledger.id, read)
  for (let at = 0; isWhole && at < read.pieces.length; at += chunksPerTransaction) {
    if (signal.aborted) return null
    progress(parsingProgressShare + ((1 - parsingProgressShare) * at) / read.pieces.length, {
      key: 'ledger.doing.storing',
    })
    const rows = read.pieces
      .slice(at, at + chunksPerTransaction)
      .flatMap((piece) => unpackRows<ParsedLedgerRow>(piece))
      .map(tallied.add)
    await transact(deps, caller, (tx) => insertLedgerRows(tx.db, rows))
  }
  if (read.pieces[0]) releaseBuffer(new Uint8Array(read.pieces[0].buffer))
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

async function readFile(deps: Deps, {id, kind, title, engagementId}: LedgerTable) {
  const {agencyId, fiscalYear} = orNotFound(await engagementById(deps.db, engagementId))
  const target = {
    ...buildAuditImportTarget(fiscalYear, title),
    agency: await loadExpectedImportAgency(deps.db, agencyId),
  }
  const {bytes, answers} = await loadUploadedFile(deps, id, allocateReleasableBuffer)
  const fileHash = hash('sha256', bytes)
  const task = {bytes, kind, target, answers, today: deps.clock.today()}
  return {
    fileHash,
    ...(await runInWorker<LedgerParseOptions, never, ParsedLedger>(worker, task, undefined, {
      handed: [bytes.buffer],
      maxMb: workerMb,
    })),
  }
}

function validateParsedLedger({reading, fields, pieces}: ParsedLedger): CellProblem[] {
  // No sheet may have been read yet, because the user still has to answer a question about the table's title. The
  // columns are unknown until then, so do not report that the amount columns are missing.
  const isWaiting = reading.sheets.length === 0 && listUnansweredImportQuestions(reading).length > 0
  if (reading.problems.length > 0 || isWaiting) return reading.problems
  const hasAmounts = fields.some((field) => field === 'amount' || field === 'debit' || field === 'credit')
  if (hasAmounts && pieces.length > 0) return []
  const key = hasAmounts || reading.sheets.length === 0 ? 'table.problem.empty' : 'ledger.problem.noAmounts'
  return [{row: 0, column: '', value: '', problem: {key}, hint: null}]
}

async function conclude(
  deps: Deps,
  run: JobRun,
  ledger: LedgerTable,
  figures: Partial<LedgerTable> | null,
  how: ParsedLedger['reading'],
) {
  const result = {location: ledgerPath(ledger)}
  await transact(deps, run.caller, async (tx) => {
    if (figures) await ledgers.change(tx, await ledgers.locked(tx, ledger.id, ledger.version), figures, 'read')
    await saveImportParseResult(tx, deps.keys, ledger.id, how)
    await run.conclude(tx, result)
  })
  return result
}
