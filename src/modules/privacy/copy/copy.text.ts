// Formats a person's rows as readable text. Technical columns, credentials and the names of other people are left out.

import {type Deps, readMessageAreas, recordKinds, translator} from '#core'
import {once, readJson} from '#lib'
import {describeDifference, describeEntryPayload, resolveOfficialStatus, tryDecryptNationalId} from '#modules/personnel'
import {loadApprovalKinds} from '#services/approvals'
import {
  findTrailFieldLabel,
  formatAuditFieldValue,
  getReferencedRecordType,
  type RecordNameLookup,
} from '#services/history'
import type {Lang} from '#thai'
import {listPersonalDataExportTables, type PersonalDataRow, type TableInPersonalDataCopy} from './copy.store.ts'

/** The foreign key columns that are shown as the name of the referenced record, each with the record's type. */
const referenceColumns: Record<string, string> = {
  unitId: 'Unit',
  toUnitId: 'Unit',
  agencyId: 'Unit',
  committeeId: 'Committee',
  courseId: 'Course',
  roundId: 'AppraisalRound',
  orderId: 'Order',
  engagementId: 'Engagement',
}

const technicalColumnPattern =
  /^(id|version|shelf|pending|isElsewhere|removed|supersededAt|said|asked|details|heldBefore|eve|toAmend|asSigned|formsIncluded|makerIds|agencies|framework|certifiedAt|awaitsSecond|scopeKind|assigned|place|scale|deed|reference|namesakes|recorded|answers|reasons|edition|payroll|ownPercent)$/
const keyOrThirdPartyPattern =
  /(Id|Hash|Index|Key|Version|Sealed|searchText|By|ByName|Office|Witness)$|^(receiver|maker|giver|party|superiorName)/
/**
 * Columns that could reveal a confidential complaint case: the date on which a case was opened, and HR's reasons
 * concerning a decoration.
 */
const docketRevealingColumns = ['disciplinaryCaseOpenedOn', 'noDisciplinaryCase', 'ground', 'whyDropped']

const isDisclosed = (column: string): boolean =>
  column in referenceColumns ||
  ['nationalIdSealed', 'otherOffice'].includes(column) ||
  !(
    technicalColumnPattern.test(column) ||
    keyOrThirdPartyPattern.test(column) ||
    docketRevealingColumns.includes(column)
  )

const thaiMessages = once(() => readMessageAreas('th'))
const labelAt = (key: string): unknown =>
  key
    .split('.')
    .reduce<unknown>((labels, name) => (labels as Record<string, unknown> | undefined)?.[name], thaiMessages())
const isMessage = (key: string) => typeof labelAt(key) === 'string'
const hasCopyMessage = (group: string, name: string) => isMessage(`held.${group}.${name}`)

const tableSubject = ({table}: TableInPersonalDataCopy) => table.charAt(0).toUpperCase() + table.slice(1)

/**
 * Returns the message prefix that the pages for a table's records use, or the table's name if there are no such pages.
 */
const findTableMessages = (deps: Deps, it: TableInPersonalDataCopy) => ({
  messages: recordKinds(deps).get(labelSubjectByTable[it.table] ?? tableSubject(it))?.messages ?? it.table,
})

const labelSubjectByTable: Record<string, string> = {planActivity: 'IndividualPlan', difference: 'Comparison'}

export function personalDataTableLabel(deps: Deps, it: TableInPersonalDataCopy, lang: Lang): string {
  const label = hasCopyMessage('table', it.table)
    ? `held.table.${it.table}`
    : recordKinds(deps).get(tableSubject(it))?.label
  return translator(lang)(label ?? `processing.own.${it.code}.name`)
}

function copiedColumnLabel(deps: Deps, it: TableInPersonalDataCopy, column: string, lang: Lang): string {
  const t = translator(lang)
  const kind = findTableMessages(deps, it)
  if (hasCopyMessage(it.table, column)) return t(`held.${it.table}.${column}`)
  const ofPages = findTrailFieldLabel(tableSubject(it), column, t, kind)
  const isShared = ofPages === findTrailFieldLabel('', column, t)
  return isShared && hasCopyMessage('field', column) ? t(`held.field.${column}`) : (ofPages ?? column)
}

/** Lists the personal data columns in the tables of one activity, for the record of processing activities. */
export async function describePersonalDataColumns(deps: Deps, code: string, lang: Lang) {
  const tables = (await listPersonalDataExportTables(deps.db)).filter(
    (it) => it.code === code && hasCopyMessage('table', it.table),
  )
  return tables.map((it) => ({
    label: personalDataTableLabel(deps, it, lang),
    value: it.columns
      .flatMap((column) => (isDisclosed(column) ? copiedColumnLabel(deps, it, column, lang) : []))
      .join(', '),
  }))
}

/** Loads the names of the units, committees, appraisal rounds and personnel orders that the rows refer to by ID. */
export async function loadReferencedRecordNames(
  deps: Deps,
  rows: readonly PersonalDataRow[],
): Promise<RecordNameLookup> {
  const names = new Map<string, string>()
  for (const [column, subject] of Object.entries(referenceColumns)) {
    const ids = [...new Set(rows.flatMap((row) => (row[column] ? String(row[column]) : [])))]
    const found = ids.length > 0 ? await recordKinds(deps).get(subject)?.names?.(deps.db, ids, 'th') : null
    for (const [id, name] of found ?? []) names.set(id, name)
  }
  return (_subject, id) => names.get(id) ?? null
}

/**
 * Maps a column to the message key prefix that turns its stored codes into readable text. Needed for columns that the
 * audit trail knows by a different name.
 */
const valueMessagePrefixes: Record<string, string> = {
  'appraisal.state': 'appraisal.state',
  'appraisalItem.kind': 'appraisal.part',
  'appraisalReview.step': 'trail.value.reviewStep',
  'appraisalShare.state': 'appraisal.share.state',
  'auditorDuty.kind': 'trail.value.dutyKind',
  'auditorLeave.kind': 'trail.value.leaveKind',
  'committeeMember.capacity': 'committee.capacity',
  'correctionRequest.about': 'trail.value.requestAbout',
  'correctionRequest.state': 'entry.owner.state',
  'gift.state': 'held.state',
  'impairment.kind': 'held.impairmentKind',
  'mandate.kind': 'trail.value.mandateKind',
  'personnelOrderLine.action': 'order.kind',
  'postChange.state': 'held.state',
  'salaryLine.state': 'salaryLine.standing',
}

const hundredthsColumnPattern = /^(score|weight|percent|.+Score|.+Weight)$/
const booleanColumnPattern =
  /^(absenceExcused|probationExtended(Again)?|onProbation|onPaper|agrees|ofGovernor|forAll|waived|.+Noon|hasCertificate|retires)$/

function formatColumnValue(
  deps: Deps,
  it: TableInPersonalDataCopy,
  row: PersonalDataRow,
  column: string,
  names: RecordNameLookup,
): string | null {
  const value = row[column]
  const t = translator('th')
  if (value === null || value === '' || value === '[]') return null
  if (column === 'nationalIdSealed') return tryDecryptNationalId(deps.keys, {nationalIdSealed: String(value)})
  if (column === 'status' && typeof row.isElsewhere === 'number')
    return resolveOfficialStatus({status: String(value), isElsewhere: row.isElsewhere})
  if (column in referenceColumns) return names(getReferencedRecordType(column) ?? '', String(value))
  if (typeof value === 'number' && hundredthsColumnPattern.test(column)) return String(value / 100)
  if (booleanColumnPattern.test(column)) return t(value ? 'layout.yes' : 'layout.no')
  const list = parseIfJsonArray(value)
  if (Array.isArray(list) && typeof list[0] === 'number') return list.join(', ')
  if (Array.isArray(list) && typeof list[0] === 'object')
    return list
      .map((part) =>
        Object.keys(part)
          .flatMap((name) => formatColumnValue(deps, it, part, name, names) ?? [])
          .join(' '),
      )
      .join(', ')
  const keyPrefix = valueMessagePrefixes[`${it.table}.${column}`]
  if (keyPrefix && isMessage(`${keyPrefix}.${value}`)) return t(`${keyPrefix}.${value}`)
  const text = formatAuditFieldValue(
    column === 'value' ? 'amount' : column,
    list,
    'th',
    names,
    findTableMessages(deps, it),
  )
  return text ?? null
}

function parseIfJsonArray(value: unknown): unknown {
  try {
    return typeof value === 'string' && /^\[["{\d]/.test(value) ? readJson<unknown>(value) : value
  } catch {
    return value
  }
}

/**
 * Formats the columns of a personal data row that need module-specific knowledge, such as the document types that a
 * mandate covers. Returns two lists: the names of the handled columns, and the `[label, value]` pairs to show for them.
 */
async function valuesByModule(
  {db, modules}: Deps,
  {table}: TableInPersonalDataCopy,
  row: PersonalDataRow,
): Promise<[string[], string[][]]> {
  if (table === 'mandate' && row.matters) {
    const t = translator('th')
    const kinds = await loadApprovalKinds(modules)
    const matters = readJson<string[]>(String(row.matters))
    const labels = matters.map((matter) => t(kinds.get(matter)?.label ?? 'mandate.unknownMatter'))
    return [['matters'], [[t('mandate.matters'), labels.join(', ')]]]
  }
  if (table === 'officialEntry') return [['kind'], await describeEntryPayload(String(row.kind), String(row.details))]
  if (table !== 'difference') return [[], []]
  return [['name', 'about', 'ours', 'theirs'], await describeDifference(db, row as never)]
}

/** Formats one database row of personal data as pairs of a readable label and a value. */
export async function describePersonalDataRow(
  deps: Deps,
  it: TableInPersonalDataCopy,
  row: PersonalDataRow,
  names: RecordNameLookup,
): Promise<string[][]> {
  const first = Object.keys(labelAt('held.field') ?? {})
  const place = (column: string) => (first.indexOf(column) + 1 || first.length + 1) + (column.endsWith('At') ? 1000 : 0)
  const [done, moduleFacts] = await valuesByModule(deps, it, row)
  const columns = Object.keys(row).filter((column) => isDisclosed(column) && !done.includes(column))
  const facts = columns
    .sort((one, other) => place(one) - place(other))
    .flatMap((column) => {
      const value = formatColumnValue(deps, it, row, column, names)
      return value === null ? [] : [[copiedColumnLabel(deps, it, column, 'th'), value]]
    })
  return [...moduleFacts, ...facts]
}
