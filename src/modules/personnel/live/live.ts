// Pages generated from current records: the province's organisational structure, its HR plan and its HR report.
import type {GeneratedReportBlock, GeneratedReportContext, YearlyReportGenerator} from '#services/live-pages'
import {addDays, type Day, fiscalYearEnd, fiscalYearStart, formatNumber} from '#thai'
import {personnelTypes} from '../official/official.ts'
import type {OrderAction} from '../order/order.ts'
import {retirementFiscalYear} from '../retirement/retirement-filter.ts'
import {isSubunitWithinOffice} from '../unit/unit.ts'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {
  countPeopleByOrderAction,
  listPositionOccupancy,
  listProvinceStaffOnDate,
  readStaffTurnover,
} from './live.store.ts'
import {buildStaffTurnoverBlocks} from './staff-balance.ts'

const reportDate = ({fiscalYear, on}: GeneratedReportContext): Day =>
  fiscalYearEnd(fiscalYear) < on ? fiscalYearEnd(fiscalYear) : on

const countByStaffCategory = (staff: {personnelType: string}[]): string[] =>
  [...personnelTypes.map((type) => staff.filter(({personnelType}) => personnelType === type).length), staff.length].map(
    formatNumber,
  )

export const provinceStructurePage: YearlyReportGenerator = async (context) => {
  const {db, provinceId, t} = context
  const day = reportDate(context)
  const directory = await loadUnitDirectoryOnDate(db, day)
  const staff = await listProvinceStaffOnDate(db, provinceId, day)
  const units = [...directory.values()].filter((unit) => unit.provinceId === provinceId)
  const ofOffice = Map.groupBy(staff, ({unitId}) => directory.get(unitId)?.officeId)
  const offices = units.filter(
    (unit) => !isSubunitWithinOffice(unit) && (unit.id !== provinceId || ofOffice.has(unit.id)),
  )
  if (offices.length === 0) return null
  const above = (id: string | null) => directory.get(id ?? '')
  const groups = units.filter(
    (unit) => isSubunitWithinOffice(unit) && above(unit.officeId)?.kind === 'provincial-office',
  )
  const under = (id: string | null) =>
    id === provinceId ? t('yearTold.structure.governor') : (above(id)?.name ?? t('yearTold.structure.governor'))
  const ofGroups: GeneratedReportBlock = {
    heading: t('yearTold.structure.groups'),
    table: {
      head: [t('yearTold.structure.group'), t('yearTold.structure.under')],
      rows: groups.map(({name, reportsToId}) => [name, under(reportsToId)]),
    },
  }
  const outline = [
    {text: t('yearTold.structure.lead', {province: above(provinceId)?.name ?? '', day})},
    ...(groups.length > 0 ? [ofGroups] : []),
  ]
  // If no officials have been entered in the register, list the offices without staff counts. Zeros would wrongly
  // suggest that they have no staff.
  if (staff.length === 0)
    return [...outline, {table: {head: [t('yearTold.structure.office')], rows: offices.map(({name}) => [name])}}]
  return [
    ...outline,
    {
      heading: t('yearTold.structure.staff'),
      table: {
        head: [t('yearTold.structure.office'), ...personnelTypes, t('yearTold.sum')],
        rows: [
          ...offices.map(({id, name}) => [name, ...countByStaffCategory(ofOffice.get(id) ?? [])]),
          [t('yearTold.sum'), ...countByStaffCategory(staff)],
        ],
      },
    },
  ]
}

/**
 * Builds the HR plan's sections on probation and appraisal criteria, using the rule parameters in force, including any
 * that the office has set.
 */
async function buildCriteriaBlocks(context: GeneratedReportContext): Promise<GeneratedReportBlock[]> {
  const {deps, db, t} = context
  const ask = deps.modules.map(({lawNumbers}) => lawNumbers).find(Boolean)
  if (!ask) throw new Error('no slice knows the law')
  const blocks: GeneratedReportBlock[] = []
  for (const [name, rule] of Object.entries({probation: 'probation-evaluated', appraisal: 'appraisal-weights'})) {
    const {periods, instrument} = await ask({...deps, db}, `civil-service/${rule}`)
    const {parameters} = periods.findLast(({from}) => from <= reportDate(context)) ?? periods[0] ?? {}
    const text = t(`yearTold.plan.${name}Text`, {...(parameters as Record<string, number>), instrument})
    blocks.push({heading: t(`yearTold.plan.${name}`), text})
  }
  return blocks
}

const yearsAhead = 5

export const hrPlanLivePage: YearlyReportGenerator = async (context) => {
  const {db, provinceId, fiscalYear, t} = context
  const day = reportDate(context)
  const staff = await listProvinceStaffOnDate(db, provinceId, day)
  if (staff.length === 0) return null
  const posts = [...Map.groupBy(await listPositionOccupancy(db, provinceId, day, staff), ({kind}) => kind)].map(
    ([kind, all]) => {
      const filled = all.filter(({isHeld}) => isHeld).length
      return [kind, ...[all.length, filled, all.length - filled].map(formatNumber)]
    },
  )
  const ofPosts: GeneratedReportBlock = {
    heading: t('yearTold.plan.posts', {day}),
    text: t('yearTold.plan.postsBasis'),
    table: {head: ['kind', 'all', 'held', 'vacant'].map((name) => t(`yearTold.plan.${name}`)), rows: posts.sort()},
  }
  const {departures} = await readStaffTurnover(db, provinceId, fiscalYear, day)
  const retirees = departures.filter(({action}) => action === 'retire')
  const remaining = staff.filter(({id}) => !retirees.some((retiree) => retiree.id === id))
  const leaving = (year: number) => [
    ...(year === fiscalYear ? retirees : []),
    ...remaining.filter(
      ({retiresOn}) => retiresOn && retiresOn > addDays(day, 1) && retirementFiscalYear(retiresOn) === year,
    ),
  ]
  return [
    ...(await buildCriteriaBlocks(context)),
    ...(posts.length > 0 ? [ofPosts] : []),
    {
      heading: t('yearTold.plan.retiring'),
      text: t('yearTold.plan.ofStaff', {count: staff.length, day}),
      table: {
        head: [t('yearTold.plan.endOfYear'), ...personnelTypes, t('yearTold.sum')],
        rows: Array.from({length: yearsAhead}, (_, ahead) => fiscalYear + ahead).map((year) => [
          t('yearTold.plan.year', {year}),
          ...countByStaffCategory(leaving(year)),
        ]),
      },
    },
  ]
}

/**
 * The order actions counted in the HR report. Adverse actions are left out, because a small count could identify a
 * person.
 */
const reportedActions: OrderAction[] = [
  'instate',
  'probation-passed',
  'relocate',
  'transfer',
  'move-in',
  'promote',
  'salary',
  'second',
  'renew',
]

export const hrReportLivePage: YearlyReportGenerator = async (context) => {
  const {db, provinceId, fiscalYear, on, t} = context
  const from = fiscalYearStart(fiscalYear)
  const day = reportDate(context)
  const staff = from <= on ? await listProvinceStaffOnDate(db, provinceId, day) : []
  if (staff.length === 0) return null
  const moved = await countPeopleByOrderAction(db, provinceId, fiscalYear)
  const types = Map.groupBy(staff, ({positionType}) => positionType || t('yearTold.report.noType'))
  return [
    {
      heading: t('yearTold.report.staff', {day}),
      table: {
        head: [t('yearTold.report.type'), ...personnelTypes, t('yearTold.sum')],
        rows: [
          ...[...types].map(([type, some]) => [type, ...countByStaffCategory(some)]).sort(),
          [t('yearTold.sum'), ...countByStaffCategory(staff)],
        ],
      },
    },
    ...(await buildStaffTurnoverBlocks(context, day)),
    {
      heading: t('yearTold.report.moved'),
      text: t('yearTold.report.between', {from, day}),
      table: {
        head: [t('yearTold.report.action'), t('yearTold.report.people')],
        rows: reportedActions.map((action) => [t(`order.kind.${action}`), formatNumber(moved.get(action) ?? 0)]),
      },
    },
  ]
}
