// The items of a plan from its table. Subjects that the year's universe lacks are added to it.
import type {Caller, Deps, Tx} from '#core'
import {translator} from '#core'
import {newId} from '#lib'
import type {Column, Table} from '#lib/tables'
import {officialsCalled} from '#modules/personnel'
import {type About, countNoted, differingFields, type Intake, wholeTable} from '#services/imports'
import {field, rowSchema} from '#web'
import {problemAt, zodProblems} from '#web/fields'
import {agenciesById} from '../agencies.ts'
import {auditKinds} from '../audit-kind.ts'
import {visibleAuditors} from '../planning/auditor/auditor.store.ts'
import {draftOf} from '../planning/plan/annual-audit-plan.actions.ts'
import {itemFields} from '../planning/plan/annual-audit-plan.fields.ts'
import {plans} from '../planning/plan/annual-audit-plan.store.ts'
import {planPath} from '../planning/plan/annual-audit-plan.ts'
import {deleteOmission, items, itemsOf} from '../planning/plan/plan-item.store.ts'
import {assessmentOf} from '../planning/risk/risk-assessment.store.ts'
import {addAuditable} from '../planning/universe/auditable.actions.ts'
import {auditablesOfYear} from '../planning/universe/auditable.store.ts'
import {unspaced} from '../planning/universe/auditable.ts'
import {translatedVocabulary} from '../planning/universe/universe-reading.ts'
import {monthsIn, namesOtherYear} from './months.ts'
import {agencyColumn, mostOpeningRows} from './opening-table.ts'

const ownColumns: Column[] = [
  {field: 'what', heading: 'เรื่องที่ตรวจสอบ', also: ['เรื่อง', 'กิจกรรม'], kind: 'text', needed: true, key: true},
  {field: 'kind', heading: 'ประเภท', kind: translatedVocabulary('audit.kind', auditKinds), needed: true},
  {field: 'months', heading: 'เดือน', also: ['ระยะเวลา', 'ระยะเวลาที่ตรวจสอบ'], kind: 'any', needed: true},
  {field: 'personDays', heading: 'คนวัน', also: ['จำนวนคนวัน'], kind: 'number', unit: '(?:คน ?[-/]? ?)?วัน', needed: true},
  {field: 'objective', heading: 'วัตถุประสงค์', kind: 'lines', needed: true},
  {field: 'budget', heading: 'งบประมาณ (บาท)', also: ['งบประมาณ'], kind: 'money'},
  {field: 'auditors', heading: 'ผู้ตรวจสอบ', also: ['ผู้รับผิดชอบ', 'ผู้ตรวจ', 'ผู้ตรวจสอบภายใน', 'ทีมตรวจสอบ'], kind: 'lines'},
]

export const exampleItem = {
  what: 'การเบิกจ่ายเงิน (ตัวอย่าง)',
  kind: translator('th')('audit.kind.financial'),
  months: 'พ.ย. - ธ.ค.',
  personDays: 30,
  objective: 'เพื่อให้มั่นใจว่าการเบิกจ่ายถูกต้องตามระเบียบ',
  budget: 5000,
}

const {agencyId, what, kind, personDays, objective} = itemFields
const budget = field.money({zero: true}, {optional: true})
const itemRow = rowSchema({agencyId, what, kind, personDays, objective, budget})

/** @throws Refusal not-found, forbidden */
export async function planItemsIntake({db}: Deps, {ability}: Caller, about: About) {
  const {id, unitId} = await plans.require(db, ability, String(about.plan), 'draft')
  const columns = [...(await agencyColumn(db, ability)), ...ownColumns]
  return {
    office: {area: 'audit', unitId},
    from: {label: 'auditPaper.items.title', href: `${planPath(id)}/import`},
    form: {name: 'plan-items', mostRows: mostOpeningRows, columns},
    atOnce: true,
    take: async (tx, _, table) => ({
      location: planPath(id),
      flash: {key: 'auditPaper.imported', values: await addItems(tx, id, table, columns)},
    }),
  } satisfies Intake
}

const keyOf = (agency: string, name: string) => `${agency} ${unspaced(name)}`
const unknown = {budgetSource: null, budget: null, disbursed: null, contract: null, lastAuditedOn: null, detail: null}

/** Several people in one cell, perhaps numbered, and with their part in the team in brackets. */
const namesIn = (cell = ''): string[] =>
  cell
    .replace(/\([^()\d๐-๙]*\)/g, ',')
    .split(/[\n,;/]|และ|(?:^| )[\d๐-๙]{1,2}[.)]| (?=นาย|นาง|น\.ส\.|ว่าที่)/)
    .flatMap((name) => name.trim() || [])

/** `outside` names whoever is not exactly one of the auditors. */
async function teamFinder({db, ability}: Tx, {rows}: Table) {
  const auditors = new Set((await visibleAuditors(db, ability)).map(({id}) => id))
  const called = await officialsCalled(
    db,
    null,
    rows.flatMap(({values}) => namesIn(values.auditors)),
  )
  function idOf(name: string) {
    const [only, other] = (called.get(name) ?? []).filter(({id}) => auditors.has(id))
    return other ? undefined : only?.id
  }
  return (cell?: string) => {
    const names = namesIn(cell)
      .filter((name) => !idOf(name))
      .join(', ')
    return {
      auditors: JSON.stringify([...new Set(namesIn(cell).flatMap((name) => idOf(name) ?? []))]),
      outside: names ? {key: 'auditPaper.problem.auditors', values: {names}} : undefined,
    }
  }
}

async function addItems(tx: Tx, planId: string, table: Table, columns: Column[]) {
  const {plan, edition} = await draftOf(tx, planId)
  const {unitId, fiscalYear: year} = plan
  const agencies = await agenciesById(tx.db, tx.ability)
  const there = await itemsOf(tx.db, edition.id)
  const known = new Map(there.map((each) => [keyOf(each.agencyId, each.what), each]))
  const teamIn = await teamFinder(tx, table)
  const fresh = await wholeTable(table, columns, (values) => {
    const {data, error} = itemRow.safeParse(values)
    const written = values.months ?? ''
    const months = monthsIn(written)
    const problems = error ? zodProblems(error) : []
    if (months.length === 0) problems.push(problemAt('months', 'auditPaper.problem.months'))
    if (data && agencies.get(data.agencyId)?.closedOn)
      problems.push(problemAt('agencyId', 'audit.problem.agencyClosed'))
    if (!data || problems.length > 0) return {problems}
    const {auditors, outside} = teamIn(values.auditors)
    const item = {...data, months: JSON.stringify(months), auditors}
    const stored = known.get(keyOf(data.agencyId, data.what))
    if (stored) return {known: differingFields({...item, what: null, auditors: values.auditors && auditors}, stored)}
    const read = months.map((month) => translator('th')(`audit.month.${month}`)).join(' ')
    const key = namesOtherYear(written, year) ? 'auditPaper.otherYear' : months.length > 1 && 'auditPaper.monthsRead'
    return {data: item, outside, noted: key ? {key, values: {written, read, year}} : undefined}
  })
  const universe = await auditablesOfYear(tx.db, unitId, year)
  const things = new Map(universe.map((each) => [keyOf(each.agencyId, each.name), each.id]))
  const isFrozen = Boolean((await assessmentOf(tx.db, unitId, year))?.frozenAt)
  for (const [at, row] of fresh.entries()) {
    const key = keyOf(row.agencyId, row.what)
    const thing = {...unknown, agencyId: row.agencyId, name: row.what, kind: 'duty', openFindings: null} as const
    if (!things.has(key) && !isFrozen) things.set(key, await addAuditable(tx, unitId, year, thing))
    const auditableId = things.get(key) ?? null
    if (auditableId) await deleteOmission(tx.db, edition.id, auditableId)
    const id = newId()
    const place = {editionId: edition.id, lineageId: id, position: (there.at(-1)?.position ?? 0) + at + 1}
    const item = {...row, ...place, auditableId, budget: row.budget ?? 0, times: 1}
    await items.add(tx, item, 'item-added', {subjectId: planId, unitId}, id)
  }
  return {added: fresh.length, known: countNoted(table.reading, 'known', 'differs')}
}
