// Imports the audit unit's open findings of earlier years from a spreadsheet. These findings have no engagement in
// Mukda.
import type {Caller, Deps, Reader, Tx} from '#core'
import {buildAllowedValuesMatcher, type Column, type ParsedTable} from '#lib/tables'
import {
  countRowNotes,
  type ImportHandler,
  listDifferingFields,
  listExportedHeadings,
  readAllRowsOrReject,
} from '#services/imports'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {addDays, buildNormalisedSearchText, type Day} from '#thai'
import {field, rowSchema} from '#web'
import {buildFieldError, zodErrorToFieldErrors} from '#web/fields'
import {agenciesById} from '../agencies.ts'
import {assertNotBarredFromFinding} from '../follow-up/finding/barring-impairments.ts'
import {listCurrentAndUsedCategories} from '../follow-up/finding/category/category.store.ts'
import {findings} from '../follow-up/finding/finding.store.ts'
import {findingsPath} from '../follow-up/finding/finding.ts'
import {saveFollowUp} from '../follow-up/finding/follow-up/follow-up.actions.ts'
import {externalFindingFields, validateExternalFindingDates} from '../follow-up/finding/others/others.fields.ts'
import {listImportedFindings, listNonImportedFindings} from '../follow-up/finding/others/others.store.ts'
import {loadSeverityLevels} from '../follow-up/finding/severity.ts'
import {requireOwnAuditUnit} from '../own-unit.ts'
import type {AuditUnit} from '../planning/auditor/auditor.store.ts'
import {loadAgencyImportColumn, maxAuditImportRows} from './opening-table.ts'

const ownColumns: Column[] = [
  {field: 'title', heading: 'ข้อตรวจพบ', also: ['เรื่อง', 'ประเด็น'], kind: 'text', needed: true, key: true},
  {field: 'sourceLetter', heading: 'เลขที่หนังสือ', also: ['เลขที่รายงาน'], kind: 'code', needed: true},
  {field: 'issuedOn', heading: 'วันที่แจ้ง', also: ['ลงวันที่'], kind: 'day', needed: true},
  {field: 'conditionFound', heading: 'สภาพที่พบ', kind: 'lines', needed: true},
  {field: 'recommendation', heading: 'ข้อเสนอแนะ', kind: 'lines', needed: true},
  {field: 'dueOn', heading: 'กำหนดแล้วเสร็จ', kind: 'day', needed: true},
  {field: 'owner', heading: 'ผู้รับผิดชอบ', kind: 'text'},
  {field: 'toReturn', heading: 'เงินที่ต้องส่งคืน', kind: 'money'},
  {field: 'respondedOn', heading: 'วันที่ชี้แจง', kind: 'day'},
  {field: 'followedOn', heading: 'วันที่ติดตามล่าสุด', kind: 'day'},
  {field: 'words', heading: 'ผลการติดตาม', kind: 'lines'},
]

/** The names of the columns in the export of findings, by field. */
const exportedColumns: Record<string, string> = {
  title: 'title',
  sourceLetter: 'letter',
  severity: 'severity',
  category: 'category',
  issuedOn: 'issuedOn',
  respondedOn: 'respondedOn',
  dueOn: 'dueOn',
  followedOn: 'lastFollowedUpOn',
  toReturn: 'toReturn',
  conditionFound: 'conditionFound',
  recommendation: 'recommendation',
}

function withExportedHeading(column: Column): Column {
  const name = exportedColumns[column.field]
  return name ? {...column, fallback: listExportedHeadings(`followUp.column.${name}`)} : column
}

export const buildExampleFindingRow = async (db: Reader, today: Day) => ({
  title: 'ใบสำคัญจ่ายไม่ครบถ้วน (ตัวอย่าง)',
  sourceLetter: '0017.5/20',
  issuedOn: {date: addDays(today, -120)},
  conditionFound: 'ขาดใบเสร็จรับเงิน 3 ฉบับ',
  recommendation: 'จัดหาหลักฐานการจ่ายให้ครบถ้วน',
  dueOn: {date: addDays(today, 60)},
  respondedOn: {date: addDays(today, -100)},
  followedOn: {date: addDays(today, -30)},
  words: 'ได้รับแล้ว 2 ฉบับ',
  severity: (await loadSeverityLevels(db, today)).at(-1) ?? null,
})

const {source: _source, files: _files, ...findingFields} = externalFindingFields
const day = field.date({optional: true})
const followUpText = field.prose(8000, {optional: true})
const findingRow = rowSchema({...findingFields, respondedOn: day, followedOn: day, words: followUpText}, (row) =>
  validateExternalFindingDates(row),
)

/**
 * Builds the definition of the spreadsheet import for earlier findings.
 * @throws Refusal forbidden
 */
export async function buildFindingsImport(deps: Deps, {ability}: Caller) {
  const {db, clock} = deps
  const unit = await requireOwnAuditUnit(db, ability, 'draft', 'Finding')
  const severities = (await loadSeverityLevels(db, clock.today())).map((value) => ({value, label: value}))
  const kind = buildAllowedValuesMatcher('audit.severities', severities)
  // Earlier versions exported this column as 'ความรุนแรง'.
  const severity = {field: 'severity', heading: 'ระดับความสำคัญ', also: ['ความรุนแรง'], kind, needed: true}
  // Former categories are accepted, because the export of findings contains them.
  const categories = (await listCurrentAndUsedCategories(db, clock.today())).map((value) => ({value, label: value}))
  const category = {
    field: 'category',
    heading: 'หมวดข้อตรวจพบ',
    kind: buildAllowedValuesMatcher('audit.findingCategories', categories),
  }
  const columns = [...(await loadAgencyImportColumn(db, {withClosed: true})), ...ownColumns, severity, category].map(
    withExportedHeading,
  )
  return {
    office: {area: 'audit', unitId: unit.id},
    from: {label: 'auditPaper.findings.title', href: `${findingsPath}/import`},
    form: {name: 'earlier-findings', maxRows: maxAuditImportRows, columns},
    atOnce: true,
    take: async (tx, _, table) => ({
      location: findingsPath,
      flash: {key: 'auditPaper.imported', values: await addFindings(tx, deps, unit, table, columns)},
    }),
  } satisfies ImportHandler
}

const findingKey = (row: {agencyId: string; sourceLetter: string | null; title: string}) =>
  `${row.agencyId} ${row.sourceLetter} ${row.title}`

/**
 * Builds the key that matches a row of the findings export to a stored finding. The letter number is empty for a
 * finding of an engagement.
 */
const exportedRowKey = (
  row: Partial<Record<'agencyId' | 'sourceLetter' | 'title' | 'recommendation', string | null>>,
) =>
  [row.agencyId, row.sourceLetter, row.title, row.recommendation]
    .map((text) => buildNormalisedSearchText(text ?? ''))
    .join('|')

async function addFindings(tx: Tx, deps: Deps, {unitId, provinceId}: AuditUnit, table: ParsedTable, columns: Column[]) {
  const known = Map.groupBy(await listImportedFindings(tx.db, unitId), findingKey)
  const ofOtherSources = new Set((await listNonImportedFindings(tx.db, unitId)).map(exportedRowKey))
  const agencies = await agenciesById(tx.db)
  const fresh = await readAllRowsOrReject(table, columns, (values) => {
    if (ofOtherSources.has(exportedRowKey(values))) return {known: true}
    const {data, error} = findingRow.safeParse(values)
    if (!data) return {data, problems: zodErrorToFieldErrors(error)}
    const problems = (['issuedOn', 'respondedOn', 'followedOn'] as const).flatMap((name) => {
      const on = data[name] ?? data.issuedOn
      if (data[name] !== null && on > tx.today) return [buildFieldError(name, 'audit.problem.notYet')]
      return on < data.issuedOn ? [buildFieldError(name, 'others.problem.beforeLetter')] : []
    })
    if (data.words !== null && data.followedOn === null) problems.push(buildFieldError('followedOn', 'form.required'))
    // A known finding with a different recommendation is imported as a new row, because each recommendation has its own
    // follow-up and due date.
    const alike = known.get(findingKey(data))
    const stored = alike?.find(
      (each) => buildNormalisedSearchText(each.recommendation ?? '') === buildNormalisedSearchText(data.recommendation),
    )
    if (stored) return {known: listDifferingFields(data, stored), problems}
    const closedOn = agencies.get(data.agencyId)?.closedOn
    if (closedOn && closedOn <= data.issuedOn) problems.push(buildFieldError('agencyId', 'audit.problem.agencyClosed'))
    return {data, problems, noted: alike && {key: 'auditPaper.furtherRecommendation'}}
  })
  for (const {followedOn, words: text, ...row} of fresh) {
    await assertNotBarredFromFinding(tx, {unitId, agencyId: row.agencyId, engagementId: null})
    const state = row.respondedOn === null ? 'issued' : 'in-progress'
    const own = {unitId, provinceId, source: 'own', number: 0, state, closureVerified: 0} as const
    const id = await findings.add(tx, 'draft', {...row, category: row.category ?? null, ...own}, 'registered')
    await logBackdatedActionForAuditors(tx, deps, 'finding-issued', {subjectId: id, unitId}, row.issuedOn)
    if (followedOn === null) continue
    const step = {onDay: followedOn, words: text ?? ''}
    await saveFollowUp(tx, await findings.locked(tx, id, null), 'followed-up', step, {lastFollowedUpOn: followedOn})
    await logBackdatedActionForAuditors(tx, deps, 'finding-followed-up', {subjectId: id, unitId}, followedOn)
  }
  return {added: fresh.length, known: countRowNotes(table.reading, 'known', 'differs')}
}
