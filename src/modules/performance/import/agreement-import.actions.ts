import {type Ability, type Caller, can, type Deps, langs, type Reader, type Tx} from '#core'
import {conflict, forbidden, idPattern, idsOf, newId, notFound, Refusal} from '#lib'
import {type Table, type TableRow, type Target, wordKey} from '#lib/tables'
import {agencyTarget, directoryOn, goneBy, officialsCalled, provinceOfUnit} from '#modules/personnel'
import {type About, dropTable, type Intake, noteRow} from '#services/imports'
import {addDays, addMonths, fiscalYearStart} from '#thai'
import {recordedBy} from '../agreement/agreement.actions.ts'
import {agreements, visibleAgreement} from '../agreement/agreement.store.ts'
import {isInForce, periodsOf, shortName} from '../agreement/agreement.ts'
import {formatWeight, wholeWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {draftFor, draftOf, saveDraft} from '../indicator/indicator.actions.ts'
import {ownersInUnit} from '../indicator/indicator.store.ts'
import {weightsTotal} from '../indicator/indicator.ts'
import {recordResult} from '../indicator/result.actions.ts'
import {readGrid} from '../report/report.store.ts'
import type {AgreementImportTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {importOf, imports} from './agreement-import.store.ts'
import {contentOf, countRows, type ImportContent, importsPath, ofIndicators} from './agreement-import.ts'
import {dashboardColumns, fractionColumns, indicatorColumns, mostRows, resultColumns} from './columns.ts'
import {type ImportedIndicator, isSame, readIndicators} from './indicator-rows.ts'
import {bare, type ReadRow} from './read-rows.ts'
import {readResults} from './result-rows.ts'

/**
 * Loads the agreement and the expected columns for an import, and checks that the user may import now.
 * @throws Refusal not-found, forbidden or conflict.
 */
export async function importPlace(db: Reader, ability: Ability, {id = '', what = ''}: About) {
  const agreement = idPattern.test(id) ? await visibleAgreement(db, ability, id) : undefined
  if (!agreement) throw notFound()
  if (!can(ability, what === ofIndicators ? 'draft' : 'report', 'Agreement', agreement)) throw forbidden()
  const place = {agreement, what, office: {area: 'performance', unitId: agreement.unitId}}
  if (what === ofIndicators) {
    const draft = await draftOf(db, agreement)
    if (!draft) throw conflict('agreement.problem.notADraft')
    return {...place, draft, columns: indicatorColumns(draft.agreement.scale)}
  }
  if (!periodsOf(agreement).some((period) => String(period) === what)) throw notFound()
  if (!isInForce(agreement)) throw conflict('agreement.problem.notSigned')
  return {...place, draft: null, columns: resultColumns}
}

/**
 * Creates the handler for an uploaded workbook of indicators or results. It stores the parsed rows, so that they can be
 * previewed before they are applied.
 */
export async function agreementIntake({db}: Deps, {ability}: Caller, about: About): Promise<Intake> {
  const {agreement, what, office, draft, columns} = await importPlace(db, ability, about)
  const {id: agreementId, unitId} = agreement
  const href = importsPath(agreementId, what)
  return {
    office,
    from: {label: draft ? 'agreementImport.indicators' : 'agreementImport.resultsShort', href},
    // The form's name includes the scale, because a field such as the second target is a different column on each
    // scale.
    form: {
      name: draft ? `indicators:${draft.agreement.scale}` : 'results',
      columns: [...columns, ...(draft ? [] : fractionColumns), ...dashboardColumns],
      target: await targetOf(db, agreement, what),
      mostRows,
    },
    async take(tx, {id, name, again}, sent) {
      const table = await ownRows(tx.db, agreement, what, sent)
      const before = again ? await openImport(tx, agreementId, id) : null
      const read = await (draft ? indicatorsRead(tx, agreementId, table) : resultsRead(tx, agreementId, what, table))
      noteRows(table, read.rows)
      const fileName = name.slice(0, 200).trimEnd()
      const content = JSON.stringify(read)
      const extras = {unitId, after: {rows: read.rows.length, file: fileName}}
      if (before) await imports.change(tx, before, {content}, 'read', extras)
      else await imports.add(tx, {agreementId, what, fileName, content, state: 'read'}, 'read', extras, id)
      return {location: `${href}/${id}`}
    },
  }
}

/** Returns the year, agency and period that an import is for. Every reporting period starts on 1 October. */
export async function targetOf(db: Reader, agreement: AgreementTable, what: string): Promise<Target> {
  const {fiscalYear, unitId} = agreement
  const target = {fiscalYear, agency: await agencyTarget(db, unitId)}
  if (what === ofIndicators) return target
  const from = fiscalYearStart(fiscalYear)
  const months = Number(what)
  const round = periodsOf(agreement).indexOf(months) + 1
  return {...target, period: {from, to: addDays(addMonths(from, months), -1), round}}
}

/**
 * Removes the rows that belong to other agreements or periods. A file with the indicators of just one agreement can be
 * imported into any draft.
 */
async function ownRows(db: Reader, agreement: AgreementTable, what: string, table: Table): Promise<Table> {
  const sideOf = ({maker, framework}: TableRow['values']) => (maker && framework ? wordKey(maker + framework) : null)
  const sides = new Set(table.rows.flatMap(({values}) => sideOf(values) ?? []))
  if (what === ofIndicators && sides.size <= 1) return table
  const maker = shortName(agreement, (await directoryOn(db)).get(agreement.unitId)?.label)
  const own = langs.map((lang) => sideOf({maker, framework: frameworkName(agreement.framework, lang)}))
  const monthsOf = ({period = ''}: TableRow['values']) =>
    /^(?:รอบ)?(3|6|9|12)(?:เดือน)?$/.exec(bare(period))?.[1] ?? what
  const isOwn = ({values}: TableRow) =>
    [null, ...own].includes(sideOf(values)) && (what === ofIndicators || monthsOf(values) === what)
  for (const {place, values} of table.rows.filter((row) => !isOwn(row)))
    noteRow(table.reading, 'skipped', {place, name: values.name ?? '', message: {key: 'agreementImport.ofAnother'}})
  return {...table, rows: table.rows.filter(isOwn)}
}

function noteRows({rows, reading}: Table, read: readonly ReadRow<unknown>[]): void {
  for (const [at, {name, outcome, problems}] of read.entries()) {
    const message = problems.find((each) => each.message.key.endsWith('Called'))?.message
    if (message || outcome === 'same')
      noteRow(reading, message ? 'unmatched' : 'known', {place: rows[at]!.place, name, message})
  }
}

async function indicatorsRead(tx: Tx, id: string, table: Table): Promise<ImportContent> {
  const {agreement, indicators} = await draftFor(tx, id)
  const {scale} = agreement
  const read = readIndicators(table, scale, indicators)
  const owned = await withOwners(tx, agreement, read)
  const byName = new Map(indicators.map((each) => [bare(each.name), each]))
  const rows = owned.map((row) =>
    row.outcome === 'changed' && isSame(row.input, byName.get(bare(row.name)))
      ? {...row, outcome: 'same' as const}
      : row,
  )
  return {kind: 'indicators', scale, rows}
}

/** Finds the owners of all indicators by name. */
async function withOwners(
  tx: Tx,
  {unitId, fiscalYear}: AgreementTable,
  rows: ReadRow<ImportedIndicator>[],
): Promise<ReadRow<ImportedIndicator>[]> {
  const names = [...new Set(rows.flatMap(({input}) => input?.owner ?? []))]
  if (names.length === 0) return rows
  const called = await officialsCalled(tx.db, await provinceOfUnit(tx.db, unitId), names)
  const gone = await goneBy(tx.db, idsOf([...called.values()].flat()), fiscalYearStart(fiscalYear))
  const known = new Set((await ownersInUnit(tx.db, unitId)).map((each) => each.ownerOfficialId + bare(each.name)))
  return rows.map((row): ReadRow<ImportedIndicator> => {
    const name = row.input?.owner
    if (!row.input || !name) return row
    const namesakes = called.get(name) ?? []
    // An exported workbook has only the owner's name, so among namesakes prefer the official who already owned this
    // indicator.
    const earlier = namesakes.filter(({id}) => known.has(id + bare(row.name)))
    const found = earlier.length > 0 ? earlier : namesakes
    if (found.length > 0 && found.every(({id}) => gone.has(id)))
      return {...row, doubts: [{key: 'agreementImport.ownerGone', values: {name}}]}
    if (found.length === 1) return {...row, input: {...row.input, ownerOfficialId: found[0]?.id ?? null}}
    const key = `agreement.problem.${found.length === 0 ? 'nobodyCalled' : 'severalCalled'}`
    const problem = {column: 'ผู้รับผิดชอบ', message: {key, values: {name}}}
    return {...row, emptied: [], outcome: 'refused', input: null, problems: [problem]}
  })
}

async function resultsRead(tx: Tx, id: string, period: string, table: Table): Promise<ImportContent> {
  const agreement = await agreements.lockForUpdate(tx, id, 'report', null)
  return {kind: 'results', rows: readResults(table, await readGrid(tx.db, agreement, Number(period)))}
}

async function openImport(tx: Tx, agreementId: string, id: string): Promise<AgreementImportTable> {
  if (!(await importOf(tx.db, agreementId, id))) throw notFound()
  const row = await imports.locked(tx, id, null)
  if (row.state === 'applied') throw conflict('agreementImport.appliedAlready')
  return row
}

/**
 * Applies every new or changed row of an import, or none if any row fails.
 * @returns The number of rows applied.
 */
export async function applyImport(tx: Tx, agreementId: string, id: string, version: number | null): Promise<number> {
  const row = await openImport(tx, agreementId, id)
  if (version !== null && version !== row.version) throw conflict('table.problem.readMeanwhile')
  const content = contentOf(row)
  const agreement =
    content.kind === 'indicators'
      ? await applyIndicators(tx, agreementId, content)
      : await applyResults(tx, agreementId, Number(row.what), content)
  const {effective} = countRows(content)
  const after = {file: row.fileName, rows: effective}
  await imports.change(tx, row, {state: 'applied'}, 'applied', {unitId: agreement.unitId, after})
  return effective
}

async function applyIndicators(tx: Tx, id: string, {scale, rows}: Extract<ImportContent, {kind: 'indicators'}>) {
  const draft = await draftFor(tx, id)
  if (draft.agreement.scale !== scale) throw conflict('refusal.changed')
  const wanted = [...draft.indicators]
  for (const {outcome, input} of rows) {
    if (outcome !== 'new' && outcome !== 'changed') continue
    const {owner: _, ...fields} = input
    const at = wanted.findIndex((each) => bare(each.name) === bare(input.name))
    const before = wanted[at]
    if (before) wanted[at] = {...before, ...fields, version: before.version + 1}
    else wanted.push(newIndicator(tx, id, {...fields, number: wanted.length + 1}))
  }
  const total = weightsTotal(wanted)
  if (total > wholeWeight) throw overWhole(total)
  await saveDraft(tx, draft, wanted)
  return draft.agreement
}

const overWhole = (total: number) =>
  new Refusal('conflict', {key: 'agreementImport.overWhole', values: {total: formatWeight(total)}})

const newIndicator = (
  tx: Tx,
  agreementId: string,
  fields: Omit<ImportedIndicator, 'owner'> & {number: number},
): IndicatorTable => ({
  id: newId(),
  agreementId,
  parentId: null,
  previousId: null,
  periodTargets: null,
  fraction: null,
  rollUp: null,
  dataSource: null,
  evidence: null,
  ownerOfficialId: null,
  ...fields,
  ...recordedBy(tx),
})

async function applyResults(
  tx: Tx,
  id: string,
  period: number,
  {rows}: Extract<ImportContent, {kind: 'results'}>,
): Promise<AgreementTable> {
  const agreement = await agreements.lockForUpdate(tx, id, 'report', null)
  for (const {outcome, input} of rows) {
    if (outcome !== 'new' && outcome !== 'changed') continue
    const {indicatorId, ...result} = input
    await recordResult(tx, indicatorId, period, result, [])
  }
  return agreement
}

export async function discardImport(tx: Tx, agreementId: string, id: string): Promise<void> {
  const row = await openImport(tx, agreementId, id)
  const {unitId} = await agreements.lockForUpdate(tx, agreementId, row.what === ofIndicators ? 'draft' : 'report', null)
  await dropTable(tx, id)
  await imports.remove(tx, row, 'discarded', {unitId})
}
