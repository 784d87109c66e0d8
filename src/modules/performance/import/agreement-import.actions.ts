import {type Ability, type Caller, can, type Deps, type Reader, type Work} from '#core'
import {conflict, forbidden, idPattern, newId, notFound, Refusal} from '#lib'
import type {Table} from '#lib/tables'
import {officialsCalled, provinceOfUnit} from '#modules/personnel'
import {type About, dropTable, type Intake} from '#services/imports'
import {recordedBy} from '../agreement/agreement.actions.ts'
import {agreements, visibleAgreement} from '../agreement/agreement.store.ts'
import {isInForce, periodsOf} from '../agreement/agreement.ts'
import {formatWeight, wholeWeight} from '../decimal.ts'
import {draftFor, draftOf, keepDraft} from '../indicator/draft.actions.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {isDropped, weightsTotal} from '../indicator/indicator.ts'
import {recordResult} from '../indicator/result.actions.ts'
import {resultsOf} from '../indicator/result.store.ts'
import type {AgreementImportTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {importOf, imports} from './agreement-import.store.ts'
import {contentOf, countRows, type ImportContent, importsAddress, ofIndicators} from './agreement-import.ts'
import {indicatorColumns, mostRows, resultColumns} from './columns.ts'
import {type ImportedIndicator, isSame, readIndicators} from './indicator-rows.ts'
import {bare, type ReadRow} from './read-rows.ts'
import {readResults} from './result-rows.ts'

/** The agreement and the columns of a table that the reader may send now. @throws Refusal not-found, forbidden, conflict */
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

/** Keeps what a table gives, so that it can be checked before it takes effect. */
export async function agreementIntake({db}: Deps, {ability}: Caller, about: About): Promise<Intake> {
  const {agreement, what, office, draft, columns} = await importPlace(db, ability, about)
  const {id: agreementId, unitId} = agreement
  const href = importsAddress(agreementId, what)
  return {
    office,
    from: {label: draft ? 'agreementImport.indicators' : 'agreementImport.resultsShort', href},
    // the second target is another column on another scale
    form: {name: draft ? `indicators:${draft.agreement.scale}` : 'results', columns, mostRows},
    async take(work, {id, name, again}, table) {
      const before = again ? await openImport(work, agreementId, id) : null
      const read = await (draft
        ? indicatorsRead(work, agreementId, table)
        : resultsRead(work, agreementId, what, table))
      const [fileName, content] = [name.slice(0, 200).trimEnd(), JSON.stringify(read)]
      const told = {unitId, after: {rows: read.rows.length, file: fileName}}
      if (before) await imports.change(work, before, {content}, 'read', told)
      else await imports.add(work, {agreementId, what, fileName, content, state: 'read'}, 'read', told, id)
      return {location: `${href}/${id}`}
    },
  }
}

async function indicatorsRead(work: Work, id: string, table: Table): Promise<ImportContent> {
  const {agreement, indicators} = await draftFor(work, id)
  const {scale} = agreement
  const read = readIndicators(table, scale, indicators)
  const owned = await withOwners(work, agreement, read)
  const byName = new Map(indicators.map((each) => [bare(each.name), each]))
  const rows = owned.map((row) =>
    row.outcome === 'changed' && isSame(row.input, byName.get(bare(row.name)))
      ? {...row, outcome: 'same' as const}
      : row,
  )
  return {kind: 'indicators', scale, rows}
}

/** Finds the owners of all indicators by name, in one query. */
async function withOwners(
  work: Work,
  {unitId}: AgreementTable,
  rows: ReadRow<ImportedIndicator>[],
): Promise<ReadRow<ImportedIndicator>[]> {
  const names = [...new Set(rows.flatMap(({input}) => input?.owner ?? []))]
  if (names.length === 0) return rows
  const called = await officialsCalled(work.db, await provinceOfUnit(work.db, unitId), names)
  return rows.map((row): ReadRow<ImportedIndicator> => {
    const name = row.input?.owner
    if (!row.input || !name) return row
    const found = called.get(name) ?? []
    if (found.length === 1) return {...row, input: {...row.input, ownerOfficialId: found[0]?.id ?? null}}
    const key = `agreement.problem.${found.length === 0 ? 'nobodyCalled' : 'severalCalled'}`
    const problem = {column: 'ผู้รับผิดชอบ', message: {key, values: {name}}}
    return {...row, emptied: [], outcome: 'refused', input: null, problems: [problem]}
  })
}

async function resultsRead(work: Work, id: string, period: string, table: Table): Promise<ImportContent> {
  await agreements.held(work, id, 'report', null)
  const indicators = (await indicatorsOf(work.db, id)).filter((each) => !isDropped(each))
  const results = (await resultsOf(work.db, id)).filter((each) => String(each.period) === period)
  return {kind: 'results', rows: readResults(table, {indicators, results})}
}

async function openImport(work: Work, agreementId: string, id: string): Promise<AgreementImportTable> {
  if (!(await importOf(work.db, agreementId, id))) throw notFound()
  const row = await imports.locked(work, id, null)
  if (row.state === 'applied') throw conflict('agreementImport.appliedAlready')
  return row
}

/** Applies every row that is new or changed, or none if one fails. @returns how many */
export async function applyImport(
  work: Work,
  agreementId: string,
  id: string,
  version: number | null,
): Promise<number> {
  const row = await openImport(work, agreementId, id)
  if (version !== null && version !== row.version) throw conflict('table.problem.readMeanwhile')
  const content = contentOf(row)
  const agreement =
    content.kind === 'indicators'
      ? await applyIndicators(work, agreementId, content)
      : await applyResults(work, agreementId, Number(row.what), content)
  const {effective} = countRows(content)
  const after = {file: row.fileName, rows: effective}
  await imports.change(work, row, {state: 'applied'}, 'applied', {unitId: agreement.unitId, after})
  return effective
}

async function applyIndicators(work: Work, id: string, {scale, rows}: Extract<ImportContent, {kind: 'indicators'}>) {
  const draft = await draftFor(work, id)
  if (draft.agreement.scale !== scale) throw conflict('refusal.changed')
  const wanted = [...draft.indicators]
  for (const {outcome, input} of rows) {
    if (outcome !== 'new' && outcome !== 'changed') continue
    const {owner: _, ...fields} = input
    const at = wanted.findIndex((each) => bare(each.name) === bare(input.name))
    const before = wanted[at]
    if (before) wanted[at] = {...before, ...fields, version: before.version + 1}
    else wanted.push(newIndicator(work, id, {...fields, number: wanted.length + 1}))
  }
  const total = weightsTotal(wanted)
  if (total > wholeWeight) throw overWhole(total)
  await keepDraft(work, draft, wanted)
  return draft.agreement
}

const overWhole = (total: number) =>
  new Refusal('conflict', {key: 'agreementImport.overWhole', values: {total: formatWeight(total)}})

const newIndicator = (
  work: Work,
  agreementId: string,
  fields: Omit<ImportedIndicator, 'owner'> & {number: number},
): IndicatorTable => ({
  id: newId(),
  agreementId,
  parentId: null,
  dataSource: null,
  evidence: null,
  ownerOfficialId: null,
  ...fields,
  ...recordedBy(work),
})

async function applyResults(
  work: Work,
  id: string,
  period: number,
  {rows}: Extract<ImportContent, {kind: 'results'}>,
): Promise<AgreementTable> {
  const agreement = await agreements.held(work, id, 'report', null)
  for (const {outcome, input} of rows) {
    if (outcome !== 'new' && outcome !== 'changed') continue
    const {indicatorId, ...result} = input
    await recordResult(work, indicatorId, period, result, [])
  }
  return agreement
}

export async function discardImport(work: Work, agreementId: string, id: string): Promise<void> {
  const row = await openImport(work, agreementId, id)
  const {unitId} = await agreements.held(work, agreementId, row.what === ofIndicators ? 'draft' : 'report', null)
  await dropTable(work, id)
  await imports.remove(work, row, 'discarded', {unitId})
}
