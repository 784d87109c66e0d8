// Imports the items of an annual plan from a spreadsheet. Auditable areas that are missing from the year's audit
// universe are added to it.
import {type Caller, type Deps, type Tx, translator} from '#core'
import {newId} from '#lib'
import type {Column, ParsedTable} from '#lib/tables'
import {findOfficialsByName} from '#modules/personnel'
import {
  countRowNotes,
  type ImportHandler,
  type ImportParameters,
  listDifferingFields,
  readAllRowsOrReject,
} from '#services/imports'
import {arabicDigits} from '#thai'
import {field, rowSchema} from '#web'
import {buildFieldError, zodErrorToFieldErrors} from '#web/fields'
import {agenciesById} from '../agencies.ts'
import {auditKinds} from '../audit-kind.ts'
import {visibleAuditors} from '../planning/auditor/auditor.store.ts'
import {lockDraftAnnualPlan} from '../planning/plan/annual-audit-plan.actions.ts'
import {annualPlanItemFields} from '../planning/plan/annual-audit-plan.fields.ts'
import {annualAuditPlans} from '../planning/plan/annual-audit-plan.store.ts'
import {fiscalMonths, planPath} from '../planning/plan/annual-audit-plan.ts'
import {annualPlanItems, deletePlanOmission, listPlanEditionItems} from '../planning/plan/plan-item.store.ts'
import {findRiskAssessment} from '../planning/risk/risk-assessment.store.ts'
import {addAuditable} from '../planning/universe/auditable.actions.ts'
import {listYearAuditables} from '../planning/universe/auditable.store.ts'
import {removeWhitespace} from '../planning/universe/auditable.ts'
import {buildBilingualAllowedValues} from '../planning/universe/universe-reading.ts'
import {loadAgencyImportColumn, maxAuditImportRows} from './opening-table.ts'

/** The Thai month names without their endings, in fiscal year order. */
const monthNameStems = 'ตุลา|พฤศจิกา|ธันวา|มกรา|กุมภา|มีนา|เมษา|พฤษภา|มิถุนา|กรกฎา|สิงหา|กันยา'.split('|')

const monthNames = () => [
  ...monthNameStems,
  ...fiscalMonths.map((month) => translator('th')(`audit.month.${month}`).replaceAll('.', '')),
]

const span = (first: number, length: number) => ` ${monthNameStems[first]}-${monthNameStems[first + length - 1]} `
const quarter = (number: number) => span(number * 3 - 3, 3)
const quarters = /(?:ไตรมาส(?:ที่)?|q) ?([1-4](?!\d)(?: ?(?:[-,]|และ) ?[1-4](?!\d))*)(?:\/\d{2,4})?/gi

/** Replaces quarters, half-years, 'all year' and numeric dates in a cell with month names. */
const expandToMonthNames = (text: string): string =>
  arabicDigits(text)
    .replaceAll('.', '')
    // If a cell gives a quarter and then months in brackets, as in 'Quarter 1 (Oct-Nov)', remove the quarter. Only the
    // named months should count.
    .replace(/ไตรมาส(?:ที่)? ?[1-4] ?(?=\((?!ปี|พศ|\d{4}))/g, '')
    .replace(/[‐-―−~]|(?:จน)?ถึง/g, '-')
    // If the text starts with a dash, its dashes are list bullets. Turn the later ones into commas, so that '- Jan -
    // Mar' is not read as January to March.
    .replace(/^-.*/, (list) => list.replaceAll(' - ', ', '))
    .replace(/ตลอด(?:ทั้ง)?ปี|ทั้งปี|ทุกเดือน|ทุกไตรมาส/g, span(0, 12))
    .replace(/ครึ่งปี(แรก|หลัง)/g, (_, half) => span(half === 'แรก' ? 0 : 6, 6))
    .replace(/ไตรมาส(แรก|สุดท้าย)/g, (_, which) => quarter(which === 'แรก' ? 1 : 4))
    .replace(quarters, (_, list: string) => list.replace(/\d/g, (number) => quarter(Number(number))))
    .replace(
      /\d\d?\/(1[0-2]|0?[1-9])\/(\d{2,4})/g,
      (_, month, year) => ` ${monthNameStems[(Number(month) + 2) % 12]} ${year}, `,
    )

/**
 * Whether the text between two month names makes them a range. A dash does, unless it joins two days (`1-15`) or a
 * month and its year (`พ.ย.-69`).
 */
const joinsMonths = (between: string): boolean =>
  between.replace(/(?<!\d)(?:[0-2]?\d|3[01]) ?- ?\d|-(?:\d{4}|[4-9]\d)/g, '').includes('-')

/**
 * Parses the months in a cell, such as `พ.ย. 69 - ม.ค. 70` or `ไตรมาส 2`, in fiscal year order. Returns an empty list
 * if part of the text could be misread: an exception, an unknown quarter, or a range past the end of the year.
 */
export function parsePlanMonths(text: string): number[] {
  const names = monthNames()
  const plain = expandToMonthNames(text)
  const found = [...plain.matchAll(new RegExp(names.join('|'), 'g'))]
  const places = found.map(([name]) => names.indexOf(name) % 12)
  const spans = places.map((last, at) => {
    const isRange = at > 0 && joinsMonths(plain.slice(found[at - 1]?.index, found[at]?.index))
    return {first: isRange ? places[at - 1]! : last, last}
  })
  if (/เว้น|ไตรมาส|เป็นต้นไป/.test(plain) || spans.some(({first, last}) => first > last)) return []
  return fiscalMonths.filter((_, place) => spans.some(({first, last}) => first <= place && place <= last))
}

/** Whether the text has a month whose year (Buddhist or Common Era) puts it outside this fiscal year. */
function namesOtherYear(text: string, fiscalYear: number): boolean {
  const names = monthNames()
  const dated = new RegExp(`(${names.join('|')})(?:คม|ยน|พันธ์)?[ -]?(?:พศ ?)?(\\d{4}|[4-9]\\d)`, 'g')
  return [...expandToMonthNames(text).matchAll(dated)].some(([, name = '', written]) => {
    const year = names.indexOf(name) % 12 < 3 ? fiscalYear - 1 : fiscalYear
    return ![year, year % 100, year - 543].includes(Number(written))
  })
}

const ownColumns: Column[] = [
  {field: 'what', heading: 'เรื่องที่ตรวจสอบ', also: ['เรื่อง', 'กิจกรรม'], kind: 'text', needed: true, key: true},
  {field: 'kind', heading: 'ประเภท', kind: buildBilingualAllowedValues('audit.kind', auditKinds), needed: true},
  {field: 'months', heading: 'เดือน', also: ['ระยะเวลา', 'ระยะเวลาที่ตรวจสอบ'], kind: 'any', needed: true},
  {field: 'personDays', heading: 'คนวัน', also: ['จำนวนคนวัน'], kind: 'number', unit: '(?:คน ?[-/]? ?)?วัน', needed: true},
  {field: 'objective', heading: 'วัตถุประสงค์', kind: 'lines', needed: true},
  {field: 'budget', heading: 'งบประมาณ (บาท)', also: ['งบประมาณ'], kind: 'money'},
  {field: 'auditors', heading: 'ผู้ตรวจสอบ', also: ['ผู้รับผิดชอบ', 'ผู้ตรวจ', 'ผู้ตรวจสอบภายใน', 'ทีมตรวจสอบ'], kind: 'lines'},
]

export const examplePlanItemRow = {
  what: 'การเบิกจ่ายเงิน (ตัวอย่าง)',
  kind: translator('th')('audit.kind.financial'),
  months: 'พ.ย. - ธ.ค.',
  personDays: 30,
  objective: 'เพื่อให้มั่นใจว่าการเบิกจ่ายถูกต้องตามระเบียบ',
  budget: 5000,
}

const {agencyId, what, kind, personDays, objective} = annualPlanItemFields
const budget = field.money({zero: true}, {optional: true})
const itemRow = rowSchema({agencyId, what, kind, personDays, objective, budget})

/**
 * Builds the definition of the spreadsheet import for an annual plan's items.
 * @throws Refusal not-found, forbidden
 */
export async function buildPlanItemsImport({db}: Deps, {ability}: Caller, about: ImportParameters) {
  const {id, unitId, fiscalYear} = await annualAuditPlans.require(db, ability, String(about.plan), 'draft')
  const columns = [...(await loadAgencyImportColumn(db)), ...ownColumns]
  return {
    office: {area: 'audit', unitId},
    from: {label: 'auditPaper.items.title', href: `${planPath(id)}/import`},
    form: {name: 'plan-items', target: {fiscalYear}, maxRows: maxAuditImportRows, columns},
    atOnce: true,
    take: async (tx, _, table) => ({
      location: planPath(id),
      flash: {key: 'auditPaper.imported', values: await addItems(tx, id, table, columns)},
    }),
  } satisfies ImportHandler
}

const itemKey = (agency: string, name: string) => `${agency} ${removeWhitespace(name)}`
const emptyAreaDetails = {
  budgetSource: null,
  budget: null,
  disbursed: null,
  contract: null,
  lastAuditedOn: null,
  detail: null,
}

/** Splits a cell into people's names, dropping any numbering and team roles in brackets. */
const splitNames = (cell = ''): string[] =>
  cell
    .replace(/\([^()\d๐-๙]*\)/g, ',')
    .split(/[\n,;/]|และ|(?:^| )[\d๐-๙]{1,2}[.)]| (?=นาย|นาง|น\.ส\.|ว่าที่)/)
    .flatMap((name) => name.trim() || [])

/**
 * Returns a function that resolves the names in a cell to auditor IDs. In its result, `outside` is a message listing
 * the names that do not match exactly one auditor.
 */
async function buildTeamResolver({db, ability}: Tx, {rows}: ParsedTable) {
  const auditors = new Set((await visibleAuditors(db, ability)).map(({id}) => id))
  const called = await findOfficialsByName(
    db,
    null,
    rows.flatMap(({values}) => splitNames(values.auditors)),
  )
  function idOf(name: string) {
    const [only, other] = (called.get(name) ?? []).filter(({id}) => auditors.has(id))
    return other ? undefined : only?.id
  }
  return (cell?: string) => {
    const names = splitNames(cell)
      .filter((name) => !idOf(name))
      .join(', ')
    return {
      auditors: JSON.stringify([...new Set(splitNames(cell).flatMap((name) => idOf(name) ?? []))]),
      outside: names ? {key: 'auditPaper.problem.auditors', values: {names}} : undefined,
    }
  }
}

async function addItems(tx: Tx, planId: string, table: ParsedTable, columns: Column[]) {
  const {plan, edition} = await lockDraftAnnualPlan(tx, planId)
  const {unitId, fiscalYear: year} = plan
  const agencies = await agenciesById(tx.db)
  const existingItems = await listPlanEditionItems(tx.db, edition.id)
  const known = new Map(existingItems.map((each) => [itemKey(each.agencyId, each.what), each]))
  const teamIn = await buildTeamResolver(tx, table)
  const fresh = await readAllRowsOrReject(table, columns, (values) => {
    const {data, error} = itemRow.safeParse(values)
    const written = values.months ?? ''
    const months = parsePlanMonths(written)
    const problems = error ? zodErrorToFieldErrors(error) : []
    if (months.length === 0) problems.push(buildFieldError('months', 'auditPaper.problem.months'))
    if (data && agencies.get(data.agencyId)?.closedOn)
      problems.push(buildFieldError('agencyId', 'audit.problem.agencyClosed'))
    if (!data || problems.length > 0) return {problems}
    const {auditors, outside} = teamIn(values.auditors)
    const item = {...data, months: JSON.stringify(months), auditors}
    const stored = known.get(itemKey(data.agencyId, data.what))
    if (stored)
      return {known: listDifferingFields({...item, what: null, auditors: values.auditors && auditors}, stored)}
    const read = months.map((month) => translator('th')(`audit.month.${month}`)).join(' ')
    const key = namesOtherYear(written, year) ? 'auditPaper.otherYear' : months.length > 1 && 'auditPaper.monthsRead'
    return {data: item, outside, noted: key ? {key, values: {written, read, year}} : undefined}
  })
  const universe = await listYearAuditables(tx.db, unitId, year)
  const areaIds = new Map(universe.map((each) => [itemKey(each.agencyId, each.name), each.id]))
  const isFrozen = Boolean((await findRiskAssessment(tx.db, unitId, year))?.frozenAt)
  for (const [at, row] of fresh.entries()) {
    const key = itemKey(row.agencyId, row.what)
    const thing = {
      ...emptyAreaDetails,
      agencyId: row.agencyId,
      name: row.what,
      kind: 'duty',
      openFindings: null,
    } as const
    if (!areaIds.has(key) && !isFrozen) areaIds.set(key, await addAuditable(tx, unitId, year, thing))
    const auditableId = areaIds.get(key) ?? null
    if (auditableId) await deletePlanOmission(tx.db, edition.id, auditableId)
    const id = newId()
    const place = {editionId: edition.id, lineageId: id, position: (existingItems.at(-1)?.position ?? 0) + at + 1}
    const item = {...row, ...place, auditableId, budget: row.budget ?? 0, times: 1}
    await annualPlanItems.add(tx, item, 'item-added', {subjectId: planId, unitId}, id)
  }
  return {added: fresh.length, known: countRowNotes(table.reading, 'known', 'differs')}
}
