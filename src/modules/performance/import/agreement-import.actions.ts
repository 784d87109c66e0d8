import {type Ability, type Caller, can, type Deps, langs, type Reader, type Tx} from '#core'
import {conflict, forbidden, idPattern, newId, notFound, pluckIds, Refusal} from '#lib'
import {type ImportTarget, normaliseForMatching, type ParsedTable, type TableRow} from '#lib/tables'
import {
  findExpectedLeaverIds,
  findOfficialsByName,
  loadExpectedImportAgency,
  loadUnitDirectoryOnDate,
  provinceOfUnit,
} from '#modules/personnel'
import {addRowNote, deleteUploadedFile, type ImportHandler, type ImportParameters} from '#services/imports'
import {addDays, addMonths, fiscalYearStart} from '#thai'
import {buildRecordedByColumns} from '../agreement/agreement.actions.ts'
import {agreements, findVisibleAgreement} from '../agreement/agreement.store.ts'
import {formatResponsiblePartyName, isAgreementInForce, parseAgreementPeriods} from '../agreement/agreement.ts'
import {formatWeight, hundredPercentWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {findAgreementDraft, lockAgreementDraft, saveDraftIndicators} from '../indicator/indicator.actions.ts'
import {listUnitIndicatorOwners} from '../indicator/indicator.store.ts'
import {sumIndicatorWeights} from '../indicator/indicator.ts'
import {recordIndicatorResult} from '../indicator/result.actions.ts'
import {loadResultGrid} from '../report/report.store.ts'
import type {AgreementImportTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {agreementImports, findAgreementImport} from './agreement-import.store.ts'
import {
  type AgreementImportContent,
  agreementImportsPath,
  countAgreementImportRows,
  indicatorImportKind,
  parseAgreementImportContent,
} from './agreement-import.ts'
import {
  buildIndicatorImportColumns,
  dashboardExportKeyColumns,
  maxAgreementImportRows,
  numeratorDenominatorColumns,
  resultImportColumns,
} from './columns.ts'
import {type ImportedIndicator, isIndicatorUnchanged, parseIndicatorRows} from './indicator-rows.ts'
import {type AgreementImportRow, normaliseImportText} from './read-rows.ts'
import {parseResultRows} from './result-rows.ts'

/**
 * Loads the agreement and the expected columns for an import, and checks that the user may import now.
 * @throws Refusal not-found, forbidden or conflict.
 */
export async function loadAgreementImportContext(db: Reader, ability: Ability, {id = '', what = ''}: ImportParameters) {
  const agreement = idPattern.test(id) ? await findVisibleAgreement(db, ability, id) : undefined
  if (!agreement) throw notFound()
  if (!can(ability, what === indicatorImportKind ? 'draft' : 'report', 'Agreement', agreement)) throw forbidden()
  const place = {agreement, what, office: {area: 'performance', unitId: agreement.unitId}}
  if (what === indicatorImportKind) {
    const draft = await findAgreementDraft(db, agreement)
    if (!draft) throw conflict('agreement.problem.notADraft')
    return {...place, draft, columns: buildIndicatorImportColumns(draft.agreement.scale)}
  }
  if (!parseAgreementPeriods(agreement).some((period) => String(period) === what)) throw notFound()
  if (!isAgreementInForce(agreement)) throw conflict('agreement.problem.notSigned')
  return {...place, draft: null, columns: resultImportColumns}
}

/**
 * Creates the handler for an uploaded workbook of indicators or results. It stores the parsed rows, so that they can be
 * previewed before they are applied.
 */
export async function createAgreementImportHandler(
  {db}: Deps,
  {ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler> {
  const {agreement, what, office, draft, columns} = await loadAgreementImportContext(db, ability, about)
  const {id: agreementId, unitId} = agreement
  const href = agreementImportsPath(agreementId, what)
  return {
    office,
    from: {label: draft ? 'agreementImport.indicators' : 'agreementImport.resultsShort', href},
    // The name of the import layout includes the scoring scale, because the target columns differ between scales. For
    // example, the second target is level 2 on one scale and 75 points on the other.
    form: {
      name: draft ? `indicators:${draft.agreement.scale}` : 'results',
      columns: [...columns, ...(draft ? [] : numeratorDenominatorColumns), ...dashboardExportKeyColumns],
      target: await buildAgreementImportTarget(db, agreement, what),
      maxRows: maxAgreementImportRows,
    },
    async take(tx, {id, name, again}, sent) {
      const table = await filterRowsForAgreement(tx.db, agreement, what, sent)
      const before = again ? await lockPendingImport(tx, agreementId, id) : null
      const read = await (draft
        ? parseIndicatorImport(tx, agreementId, table)
        : parseResultImport(tx, agreementId, what, table))
      noteRows(table, read.rows)
      const fileName = name.slice(0, 200).trimEnd()
      const content = JSON.stringify(read)
      const extras = {unitId, after: {rows: read.rows.length, file: fileName}}
      if (before) await agreementImports.change(tx, before, {content}, 'read', extras)
      else await agreementImports.add(tx, {agreementId, what, fileName, content, state: 'read'}, 'read', extras, id)
      return {location: `${href}/${id}`}
    },
  }
}

/** Returns the year, agency and period that an import is for. Every reporting period starts on 1 October. */
export async function buildAgreementImportTarget(
  db: Reader,
  agreement: AgreementTable,
  what: string,
): Promise<ImportTarget> {
  const {fiscalYear, unitId} = agreement
  const target = {fiscalYear, agency: await loadExpectedImportAgency(db, unitId)}
  if (what === indicatorImportKind) return target
  const from = fiscalYearStart(fiscalYear)
  const months = Number(what)
  const round = parseAgreementPeriods(agreement).indexOf(months) + 1
  return {...target, period: {from, to: addDays(addMonths(from, months), -1), round}}
}

/**
 * Removes the imported rows that belong to another agreement or reporting period. A file that lists the indicators of
 * only one agreement is not filtered, so that they can be imported into any draft.
 */
async function filterRowsForAgreement(
  db: Reader,
  agreement: AgreementTable,
  what: string,
  table: ParsedTable,
): Promise<ParsedTable> {
  const sideOf = ({maker, framework}: TableRow['values']) =>
    maker && framework ? normaliseForMatching(maker + framework) : null
  const sides = new Set(table.rows.flatMap(({values}) => sideOf(values) ?? []))
  if (what === indicatorImportKind && sides.size <= 1) return table
  const maker = formatResponsiblePartyName(agreement, (await loadUnitDirectoryOnDate(db)).get(agreement.unitId)?.label)
  const own = langs.map((lang) => sideOf({maker, framework: frameworkName(agreement.framework, lang)}))
  const monthsOf = ({period = ''}: TableRow['values']) =>
    /^(?:รอบ)?(3|6|9|12)(?:เดือน)?$/.exec(normaliseImportText(period))?.[1] ?? what
  const isOwn = ({values}: TableRow) =>
    [null, ...own].includes(sideOf(values)) && (what === indicatorImportKind || monthsOf(values) === what)
  for (const {place, values} of table.rows.filter((row) => !isOwn(row)))
    addRowNote(table.reading, 'skipped', {place, name: values.name ?? '', message: {key: 'agreementImport.ofAnother'}})
  return {...table, rows: table.rows.filter(isOwn)}
}

function noteRows({rows, reading}: ParsedTable, read: readonly AgreementImportRow<unknown>[]): void {
  for (const [at, {name, outcome, problems}] of read.entries()) {
    const message = problems.find((each) => each.message.key.endsWith('Called'))?.message
    if (message || outcome === 'same')
      addRowNote(reading, message ? 'unmatched' : 'known', {place: rows[at]!.place, name, message})
  }
}

async function parseIndicatorImport(tx: Tx, id: string, table: ParsedTable): Promise<AgreementImportContent> {
  const {agreement, indicators} = await lockAgreementDraft(tx, id)
  const {scale} = agreement
  const read = parseIndicatorRows(table, scale, indicators)
  const owned = await resolveOwners(tx, agreement, read)
  const byName = new Map(indicators.map((each) => [normaliseImportText(each.name), each]))
  const rows = owned.map((row) =>
    row.outcome === 'changed' && isIndicatorUnchanged(row.input, byName.get(normaliseImportText(row.name)))
      ? {...row, outcome: 'same' as const}
      : row,
  )
  return {kind: 'indicators', scale, rows}
}

/**
 * An imported row gives only the name of the person responsible for its indicator. Looks up the official with that name
 * for each row.
 */
async function resolveOwners(
  tx: Tx,
  {unitId, fiscalYear}: AgreementTable,
  rows: AgreementImportRow<ImportedIndicator>[],
): Promise<AgreementImportRow<ImportedIndicator>[]> {
  const names = [...new Set(rows.flatMap(({input}) => input?.owner ?? []))]
  if (names.length === 0) return rows
  const called = await findOfficialsByName(tx.db, await provinceOfUnit(tx.db, unitId), names)
  const gone = await findExpectedLeaverIds(tx.db, pluckIds([...called.values()].flat()), fiscalYearStart(fiscalYear))
  const known = new Set(
    (await listUnitIndicatorOwners(tx.db, unitId)).map((each) => each.ownerOfficialId + normaliseImportText(each.name)),
  )
  return rows.map((row): AgreementImportRow<ImportedIndicator> => {
    const name = row.input?.owner
    if (!row.input || !name) return row
    const namesakes = called.get(name) ?? []
    // An exported workbook identifies an indicator's owner only by name. If several officials have that name, prefer
    // the one who already owned this indicator.
    const earlier = namesakes.filter(({id}) => known.has(id + normaliseImportText(row.name)))
    const found = earlier.length > 0 ? earlier : namesakes
    if (found.length > 0 && found.every(({id}) => gone.has(id)))
      return {...row, doubts: [{key: 'agreementImport.ownerGone', values: {name}}]}
    if (found.length === 1) return {...row, input: {...row.input, ownerOfficialId: found[0]?.id ?? null}}
    const key = `agreement.problem.${found.length === 0 ? 'nobodyCalled' : 'severalCalled'}`
    const problem = {column: 'ผู้รับผิดชอบ', message: {key, values: {name}}}
    return {...row, emptied: [], outcome: 'refused', input: null, problems: [problem]}
  })
}

async function parseResultImport(
  tx: Tx,
  id: string,
  period: string,
  table: ParsedTable,
): Promise<AgreementImportContent> {
  const agreement = await agreements.lockForUpdate(tx, id, 'report', null)
  return {kind: 'results', rows: parseResultRows(table, await loadResultGrid(tx.db, agreement, Number(period)))}
}

async function lockPendingImport(tx: Tx, agreementId: string, id: string): Promise<AgreementImportTable> {
  if (!(await findAgreementImport(tx.db, agreementId, id))) throw notFound()
  const row = await agreementImports.locked(tx, id, null)
  if (row.state === 'applied') throw conflict('agreementImport.appliedAlready')
  return row
}

/**
 * Applies every new or changed row of an import, or none if any row fails.
 * @returns The number of rows applied.
 */
export async function applyAgreementImport(
  tx: Tx,
  agreementId: string,
  id: string,
  version: number | null,
): Promise<number> {
  const row = await lockPendingImport(tx, agreementId, id)
  if (version !== null && version !== row.version) throw conflict('table.problem.readMeanwhile')
  const content = parseAgreementImportContent(row)
  const agreement =
    content.kind === 'indicators'
      ? await applyIndicators(tx, agreementId, content)
      : await applyResults(tx, agreementId, Number(row.what), content)
  const {effective} = countAgreementImportRows(content)
  const after = {file: row.fileName, rows: effective}
  await agreementImports.change(tx, row, {state: 'applied'}, 'applied', {unitId: agreement.unitId, after})
  return effective
}

async function applyIndicators(
  tx: Tx,
  id: string,
  {scale, rows}: Extract<AgreementImportContent, {kind: 'indicators'}>,
) {
  const draft = await lockAgreementDraft(tx, id)
  if (draft.agreement.scale !== scale) throw conflict('refusal.changed')
  const wanted = [...draft.indicators]
  for (const {outcome, input} of rows) {
    if (outcome !== 'new' && outcome !== 'changed') continue
    const {owner: _, ...fields} = input
    const at = wanted.findIndex((each) => normaliseImportText(each.name) === normaliseImportText(input.name))
    const before = wanted[at]
    if (before) wanted[at] = {...before, ...fields, version: before.version + 1}
    else wanted.push(newIndicator(tx, id, {...fields, number: wanted.length + 1}))
  }
  const total = sumIndicatorWeights(wanted)
  if (total > hundredPercentWeight) throw excessWeightRefusal(total)
  await saveDraftIndicators(tx, draft, wanted)
  return draft.agreement
}

const excessWeightRefusal = (total: number) =>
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
  ...buildRecordedByColumns(tx),
})

async function applyResults(
  tx: Tx,
  id: string,
  period: number,
  {rows}: Extract<AgreementImportContent, {kind: 'results'}>,
): Promise<AgreementTable> {
  const agreement = await agreements.lockForUpdate(tx, id, 'report', null)
  for (const {outcome, input} of rows) {
    if (outcome !== 'new' && outcome !== 'changed') continue
    const {indicatorId, ...result} = input
    await recordIndicatorResult(tx, indicatorId, period, result, [])
  }
  return agreement
}

export async function discardAgreementImport(tx: Tx, agreementId: string, id: string): Promise<void> {
  const row = await lockPendingImport(tx, agreementId, id)
  const {unitId} = await agreements.lockForUpdate(
    tx,
    agreementId,
    row.what === indicatorImportKind ? 'draft' : 'report',
    null,
  )
  await deleteUploadedFile(tx, id)
  await agreementImports.remove(tx, row, 'discarded', {unitId})
}
