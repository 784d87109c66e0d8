// The items of the approved annual plans, each with how far its audit has come.
import {type Ability, can, canSome, type Reader, visible} from '#core'
import {unitColumn, unitDirectory} from '#modules/personnel'
import {
  defineList,
  fiscalYearColumn,
  type ListColumn,
  type ListRequest,
  notApplicable,
  shareOfRecords,
  translatedCodes,
} from '#services/lists'
import {fiscalYearEnd, fiscalYearOf} from '#thai'
import {auditKinds} from '../../audit-kind.ts'
import {auditPath} from '../../audit-tabs.ts'
import {formatAgenciesBriefly} from '../../fieldwork/agency/engagement-agency.ts'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {readEngagementYear} from '../../fieldwork/engagement/engagement-list.source.ts'
import {buildEngagementYearLinks} from '../../fieldwork/engagement/work-tabs.ts'
import {visiblePlans} from './annual-audit-plan.store.ts'
import {listPlanItemAgencyIds, planPath, planProgressPath} from './annual-audit-plan.ts'

const stateTones = {
  unopened: 'neutral',
  preparing: 'neutral',
  underWay: 'info',
  done: 'good',
  carried: 'attention',
  dropped: 'neutral',
}

/** Lists the items of all years, the latest year first. */
async function listApprovedItems(db: Reader, ability: Ability) {
  const plans = (await visiblePlans(db, ability)).filter((plan) => can(ability, 'inspect', 'AnnualAuditPlan', plan))
  const [items, drops, engagements] = await Promise.all([
    db
      .selectFrom('planItem')
      .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
      .select(['planItem.id', 'planId', 'lineageId', 'what', 'kind', 'agencyId', 'otherAgencyIds', 'personDays'])
      .where('planEdition.state', '=', 'approved')
      .orderBy('planItem.position')
      .execute(),
    db
      .selectFrom('planDrop')
      .innerJoin('planEdition', 'planEdition.id', 'planDrop.editionId')
      .select('lineageId')
      .where('planEdition.state', '=', 'approved')
      .execute(),
    db
      .selectFrom('engagement')
      .select(['id', 'planItemId', 'startedOn', 'reportSubmittedOn', 'closedOn'])
      .where(visible(ability, 'read', 'Engagement', 'engagement'))
      .where('state', '<>', 'cancelled')
      .execute(),
  ])
  const byPlan = Map.groupBy(items, ({planId}) => planId)
  const rows = plans.flatMap(({id, fiscalYear}) => (byPlan.get(id) ?? []).map((item) => ({...item, fiscalYear})))
  const lastYears = new Map(rows.toReversed().map(({lineageId, fiscalYear}) => [lineageId, fiscalYear]))
  const dropped = new Set(drops.map(({lineageId}) => lineageId))
  // An item that continues an audit from outside the plan has that audit's id as its lineage.
  const audits = new Map(engagements.map((audit) => [audit.planItemId ?? audit.id, audit]))
  return rows.map((row) => {
    const audit = audits.get(row.lineageId)
    const doneOn = audit?.reportSubmittedOn ?? audit?.closedOn ?? null
    function findState(): keyof typeof stateTones {
      if (lastYears.get(row.lineageId) !== row.fiscalYear) return 'carried'
      if (doneOn) return 'done'
      if (dropped.has(row.lineageId)) return 'dropped'
      if (!audit) return 'unopened'
      return audit.startedOn ? 'underWay' : 'preparing'
    }
    return {...row, engagementId: audit?.id, doneOn, state: findState()}
  })
}

type Row = Awaited<ReturnType<typeof listApprovedItems>>[number]

const isDone = ({state}: Row) => state === 'done'

/** @param year agencies are named as at the end of this fiscal year */
async function buildColumns({deps, t}: ListRequest, year: number): Promise<ListColumn<Row>[]> {
  const directory = await unitDirectory(deps.db, fiscalYearEnd(year))
  const named = (name: string) => ({name, label: t(`planProgress.column.${name}`)})
  const quantity = {kind: 'number', sortOnly: true} as const
  return [
    {...named('what'), value: (row) => row.what, sortOnly: true, width: 'widest'},
    {
      ...unitColumn(directory, t, {
        name: 'agency',
        label: t('engagement.fact.agency'),
        unitOf: (row: Row) => row.agencyId,
        dayOf: (row) => fiscalYearEnd(row.fiscalYear),
      }),
      text: (row) =>
        formatAgenciesBriefly(directory.get(row.agencyId)?.label ?? '', listPlanItemAgencyIds(row).length - 1),
      under: 'what',
    },
    fiscalYearColumn(t),
    {
      name: 'kind',
      label: t('audit.planForm.item.kind'),
      value: (row) => row.kind,
      ...translatedCodes(auditKinds, 'audit.kind', t),
    },
    {
      ...quantity,
      name: 'personDays',
      label: t('engagement.fact.personDays'),
      value: (row) => row.personDays,
      summed: true,
    },
    {
      name: 'state',
      label: t('audit.state.title'),
      value: (row) => row.state,
      ...translatedCodes(Object.keys(stateTones), 'planProgress.state', t),
      tone: (row) => stateTones[row.state],
    },
    {...named('doneOn'), kind: 'day', value: (row) => (isDone(row) ? row.doneOn : notApplicable)},
    {...shareOfRecords, ...named('percentDone'), value: (row) => (isDone(row) ? 100 : 0)},
    {...quantity, ...named('done'), value: (row) => Number(isDone(row)), beside: 'avg:percentDone'},
  ]
}

const keywords = 'ความคืบหน้า ความก้าวหน้า ร้อยละ เปอร์เซ็นต์ แผนประจำปี progress share percent completed'

export const planProgressList = defineList<Row>({
  path: planProgressPath,
  title: 'planProgress.title',
  allows: (ability) => canSome(ability, 'read', 'AuditUnit') && canSome(ability, 'inspect', 'AnnualAuditPlan'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  liftedDefaults: {year: 'dates'},
  reports: [
    {title: 'planProgress.reports.thisYear', query: {sort: 'state'}, keywords},
    {
      title: 'planProgress.reports.byYear',
      query: {year: 'all', countBy: 'fiscalYear', measure: 'avg:percentDone'},
      keywords,
    },
  ],
  async open(request) {
    const {deps, ability, query, today, t} = request
    const period = readEngagementYear(query, today)
    const all = await listApprovedItems(deps.db, ability)
    const rows = all.filter(({fiscalYear}) => period.isAllYears || fiscalYear === period.year)
    const done = rows.filter(isDone).length
    const percent = Math.round((done * 10_000) / rows.length) / 100
    return {
      title: t(period.isAllYears ? 'planProgress.ofAllYears' : 'planProgress.ofYear', {year: period.year}),
      columns: await buildColumns(request, period.year),
      shown: ['what', 'agency', ...(period.isAllYears ? ['fiscalYear'] : []), 'kind', 'personDays', 'state', 'doneOn'],
      readAll: () => rows,
      href: ({engagementId, planId}) => (engagementId ? engagementPath(engagementId) : planPath(planId)),
      notes: [t('planProgress.note')],
      page: () => ({
        above: [{label: t('audit.nav'), href: auditPath}],
        lead: rows.length > 0 ? t('planProgress.lead', {done, of: rows.length, percent}) : null,
        years: buildEngagementYearLinks(
          planProgressPath,
          period,
          [fiscalYearOf(today), ...new Set(all.map(({fiscalYear}) => fiscalYear))],
          t,
        ),
        empty: {why: t('planProgress.none')},
      }),
    }
  },
})
