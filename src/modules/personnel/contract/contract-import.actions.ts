// Imports the contracts of government employees, with the checks and actions of the form in a personnel file.
import {type Caller, canSome, type Deps, type Tx, translator} from '#core'
import {forbidden, type Keys, type Message, type Problem} from '#lib'
import type {Column, TableRow} from '#lib/tables'
import {type ImportHandler, type RowCheckResult, readAllRowsOrReject} from '#services/imports'
import {type Day, fullName, isDay, isSameNormalisedText} from '#thai'
import {parseFields} from '#web'
import {buildFieldError} from '#web/fields'
import {canEditEntryKind, correctEntry, recordEntry} from '../entry/entry.actions.ts'
import {buildEntryKindFields, type entryFields} from '../entry/entry.fields.ts'
import {entryDateOrder} from '../entry/entry.invariants.ts'
import {loadContractEntries} from '../entry/entry.store.ts'
import type {PersonnelEntry} from '../entry/entry.ts'
import {toEntryInput, validateFileEntry} from '../entry/entry-input.ts'
import {lockOfficials} from '../official/official-batch.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {findUploaderOffice} from '../workbook/office.ts'
import {createImportRowOfficialFinder} from '../workbook/official-finder.ts'
import {listReadableEmployeeIds} from './contract.store.ts'
import {contractImportPath, contractsPath} from './contract.ts'
import {
  buildContractImportFormat,
  type ContractValues,
  contractFields,
  hasSameNumber,
  contractKind as kind,
  matchRowsToContracts,
  toContractValues,
} from './contract-import.ts'

/** A contract in a file as the import will leave it. `stored` is the recorded contract, if there is one. */
type Contract = {values: Partial<ContractValues>; stored: PersonnelEntry | undefined}

/** A row with its official, and all contracts that the official's file will have after the import. */
type PlannedRow = Contract & {official: OfficialRow; all: readonly Contract[]}

const isEmptyRow = ({values}: TableRow) => !values.period && contractFields.every((field) => !values[field])

/** Finds and locks the official of each row, and the contract that the row describes. A problem says why there is none. */
async function planRows(tx: Tx, keys: Keys, provinceId: string, rows: readonly TableRow[]) {
  const employees = new Set(await listReadableEmployeeIds(tx.db, tx.ability))
  const findOfficial = await createImportRowOfficialFinder(tx.db, keys, rows, {
    provinceId,
    includes: (id) => employees.has(id),
    unknown: 'contractImport.problem.unknown',
  })
  const planned = new Map<TableRow, PlannedRow | Problem>()
  const rowsByOfficial = new Map<string, TableRow[]>()
  for (const row of rows) {
    const found = await findOfficial(row.values)
    if (typeof found === 'string') rowsByOfficial.getOrInsert(found, []).push(row)
    else planned.set(row, found)
  }
  const ids = [...rowsByOfficial.keys()]
  const officials = await lockOfficials(tx.db, ids)
  const contracts = await loadContractEntries(tx.db, ids)
  for (const [id, official] of officials) {
    const own = rowsByOfficial.get(id) ?? []
    const recorded = contracts.get(id) ?? []
    const matches = matchRowsToContracts(own, recorded)
    const matched = new Set(matches.values())
    const all: Contract[] = [
      ...own.map((row) => ({values: row.values, stored: matches.get(row)})),
      ...recorded.filter((each) => !matched.has(each)).map((stored) => ({values: toContractValues(stored), stored})),
    ]
    for (const [at, row] of own.entries()) planned.set(row, {...all[at]!, official, all})
  }
  return planned
}

/** Lists the overlaps of a row with the official's other contracts, whether those are recorded or in the table. */
function listOverlaps({values, official: {birthDate}, all}: PlannedRow, today: Day): Problem[] {
  const toEntries = ({validFrom = '', validTo = ''}: Contract['values']) =>
    isDay(validFrom) && isDay(validTo) && validFrom <= validTo ? {entryId: '', kind: kind.name, validFrom, validTo} : []
  for (const other of all) {
    if (other.values === values) continue
    const problems = entryDateOrder
      .listProblems(today, {birthDate, entries: [other.values, values].flatMap(toEntries)})
      .filter(({message}) => message.key === 'entry.problem.overlaps')
    if (problems.length > 0) return problems
  }
  return []
}

function describeCorrection(column: Column, before: string, after: string): Message {
  if (column.kind === 'day') return {key: 'contractImport.note.day', values: {column: column.heading, before, after}}
  const options = typeof column.kind === 'string' ? [] : column.kind.all
  const label = (value: string) => String(options.find((each) => each.value === value)?.label ?? (value || '–'))
  return {key: 'contractImport.note.text', values: {column: column.heading, before: label(before), after: label(after)}}
}

const formFields = buildEntryKindFields(kind) as typeof entryFields

/** Adds the contract of a row, or corrects the recorded one. A column that the table lacks keeps its value. */
async function importRow(
  tx: Tx,
  keys: Keys,
  columns: readonly Column[],
  row: PlannedRow,
): Promise<RowCheckResult<'added' | 'corrected'>> {
  const {official, stored, all} = row
  const before = stored && toContractValues(stored)
  const changed = contractFields.filter((field) => {
    const written = row.values[field]
    return written !== undefined && !(before && isSameNormalisedText(written, before[field]))
  })
  if (stored && changed.length === 0) return {known: true}
  if (!canEditEntryKind(tx.ability, kind, official))
    return {skipped: buildFieldError('name', 'import.refused.notYours')}
  const values = {...before, ...Object.fromEntries(changed.map((field) => [field, row.values[field] ?? '']))}
  const typed = parseFields(formFields, values, (input) => [
    ...validateFileEntry(kind, input, {birthDate: official.birthDate, today: tx.today}),
    ...listOverlaps(row, tx.today),
  ])
  const place = {officialId: official.id, kind}
  const sent = {input: toEntryInput(kind, typed), uploads: [], keys}
  if (!stored || !before) {
    await recordEntry(tx, place, sent)
    const twin = all.find((each) => each.stored && hasSameNumber(values, toContractValues(each.stored)))?.values
    const period = {from: twin?.validFrom ?? '', to: twin?.validTo ?? ''}
    const {contractNumber: number = '', validFrom: from = '', validTo: to = ''} = values
    const added = {key: 'contractImport.note.added', values: {number, from, to}}
    return {data: 'added', added, noted: twin && {key: 'contractImport.note.sameNumber', values: period}}
  }
  const reason = translator('th')('contractImport.reason')
  await correctEntry(tx, place, stored.entryId, {...sent, version: stored.version, reason})
  const noted = changed.map((field) =>
    describeCorrection(columns.find((each) => each.field === field)!, before[field], values[field] ?? ''),
  )
  return {data: 'corrected', noted}
}

/** @throws Refusal forbidden */
export async function createContractImportHandler({db, keys}: Deps, {ability, actor}: Caller): Promise<ImportHandler> {
  if (!canSome(ability, 'correct', 'Official')) throw forbidden()
  const office = await findUploaderOffice(db, actor)
  const provinceId = (await unitDirectory(db)).get(office.unitId ?? '')?.provinceId ?? ''
  const form = buildContractImportFormat()
  return {
    office,
    from: {label: 'contractImport.form.import.title', href: contractImportPath},
    form,
    atOnce: true,
    async take(tx, _, table) {
      const planned = await planRows(
        tx,
        keys,
        provinceId,
        table.rows.filter((row) => !isEmptyRow(row)),
      )
      const outcomes = await readAllRowsOrReject(table, form.columns, async (_, row) => {
        const plan = planned.get(row)
        if (!plan) return {skipped: buildFieldError('contractNumber', 'contractImport.problem.none')}
        if (!('official' in plan)) return {unmatched: plan}
        if (row.values.period && row.values.validFrom === undefined)
          return {problems: [buildFieldError('period', 'contractImport.problem.period')]}
        return {...(await importRow(tx, keys, form.columns, plan)), name: fullName(plan.official)}
      })
      const added = outcomes.filter((each) => each === 'added').length
      return {
        location: `${contractsPath}?tab=all`,
        flash: {key: 'contractImport.form.import.said', values: {added, corrected: outcomes.length - added}},
      }
    },
  }
}
