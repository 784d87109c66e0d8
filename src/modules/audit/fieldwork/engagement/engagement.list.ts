// The list of a year's engagements, with the items of its plan that have not begun and the work left from earlier years.

import {can, canSome, type Translate} from '#core'
import {readJson} from '#lib'
import {buildListExportEvent, defineList, type ListRequest} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {fiscalYearOf, formatWithCommas, fullName} from '#thai'
import {buildUnfinishedWorkLinks, confirmButton} from '#web'
import {agencyOptions, listAuditableAgencies, loadAgenciesOfYear} from '../../agencies.ts'
import {visibleAuditors} from '../../planning/auditor/auditor.store.ts'
import {listPlanItemAgencyIds} from '../../planning/plan/annual-audit-plan.ts'
import {earliestAuditDatesSource} from '../../records-begin.store.ts'
import {formatAgenciesBriefly} from '../agency/engagement-agency.ts'
import {auditorDaysPath} from '../team/team.ts'
import {engagementPath, engagementStates, engagementsPath} from './engagement.ts'
import {cancelledEngagements, type EngagementListRow, usualEngagementColumns} from './engagement-list.columns.ts'
import {buildEngagementListSource, type EngagementListScope, resolveEngagementList} from './engagement-list.source.ts'
import {
  listEngagementFiscalYears,
  listUnopenedPlanItems,
  parseEngagementYears,
  type UnopenedPlanItem,
} from './engagement-list.store.ts'
import {listUnfinishedEarlierAudits} from './still-open.ts'
import {buildEngagementYearLinks, fieldworkTabs} from './work-tabs.ts'

async function loadFilters({deps: {db}, ability, actor, t}: ListRequest, {unit, filter}: EngagementListScope) {
  const auditors = (unit ? await visibleAuditors(db, ability) : []).map((row) => ({
    value: row.id,
    label: row.id === actor.officialId ? t('engagement.filter.mine', {name: fullName(row)}) : fullName(row),
  }))
  if (filter.officialId && !auditors.some(({value}) => value === filter.officialId))
    auditors.push({value: filter.officialId, label: t('audit.plan.formerAuditor')})
  const states = engagementStates.map((value) => ({value, label: t(`engagement.state.${value}`)}))
  return [
    {name: 'state', label: 'engagement.filter.state', options: states},
    auditors.length > 0 && {name: 'auditor', label: 'engagement.filter.auditor', options: auditors},
    unit && {
      name: 'agency',
      label: 'engagement.fact.agency',
      options: agencyOptions(await listAuditableAgencies(db), filter.agencyId),
    },
  ]
}

function buildUnopenedRow(item: UnopenedPlanItem, agency: string, leads: boolean, t: Translate) {
  const action = `${engagementsPath}/planned/${item.lineageId}`
  const labels = {label: t('engagement.open.label'), what: t('engagement.open.what', {what: item.what})}
  return {
    what: item.what,
    agency: formatAgenciesBriefly(agency, listPlanItemAgencyIds(item).length - 1),
    kind: t(`audit.kind.${item.kind}`),
    months: readJson(item.months)
      .map((month) => t(`audit.month.${month}`))
      .join(' '),
    personDays: item.personDays,
    prepare: leads ? `${action}/preparation` : null,
    open: leads ? confirmButton({action, ...labels}, t) : null,
  }
}

async function loadPageParts(request: ListRequest, scope: EngagementListScope, rows: readonly EngagementListRow[]) {
  const {deps, ability, query, today, t} = request
  const {db} = deps
  const {unit, unitIds, filter} = scope
  const summary = rows.find(({years}) => years !== undefined)
  const years = summary?.years
    ? parseEngagementYears(summary.years)
    : await listEngagementFiscalYears(db, ability, unitIds)
  const leads = unit !== undefined && can(ability, 'lead', 'Engagement', unit)
  const agencies = await loadAgenciesOfYear(db, filter.year)
  const items =
    unit && !filter.isAllYears && summary?.unopened !== 0 ? await listUnopenedPlanItems(db, unit.id, filter.year) : []
  const unopened = items.map((item) => buildUnopenedRow(item, agencies.get(item.agencyId)?.name ?? '', leads, t))
  const earlier =
    filter.isAllYears || query.before || query.skip
      ? null
      : await listUnfinishedEarlierAudits(db, unit?.id ?? null, filter, request)
  return {
    lead: unit
      ? t(filter.isAllYears ? 'engagement.leadAllYears' : 'engagement.lead', {
          year: filter.year,
          unopened: unopened.length,
        })
      : t(canSome(ability, 'review', 'Engagement') ? 'team.peerList' : 'team.openedList'),
    tabs: fieldworkTabs('engagements', ability, t).tabs,
    years: buildEngagementYearLinks(engagementsPath, filter, [fiscalYearOf(today), ...years], t),
    add: leads && {label: t('engagement.form.special.title'), href: `${engagementsPath}/new`},
    links: [unit && {label: t('auditorDays.link'), href: auditorDaysPath}],
    // The cards of unopened plan items and of earlier years are below the list, so these links lead to them.
    quickFilters: [
      {label: t('engagement.unopened'), href: '#unopened', value: unopened.length},
      ...buildUnfinishedWorkLinks(earlier),
    ].flatMap(({value, ...link}) => (value > 0 ? {...link, value: formatWithCommas(value)} : [])),
    empty: {
      why: t(filter.isAllYears ? 'engagement.noneFound' : 'engagement.none', {year: filter.year}),
      todo: t('engagement.noneTodo'),
    },
    slots: {unopened, earlier},
  }
}

const personDays = {year: 'all', columns: 'agency,fiscalYear,state,plannedDays,actualDays', measure: 'sum:plannedDays'}
const personDayKeywords = 'วันทำงาน ชั่วโมง แผน ผล hours man-days budget'

export const engagementList = defineList<EngagementListRow>({
  path: engagementsPath,
  title: 'engagement.many',
  allows: (ability) => canSome(ability, 'read', 'Engagement'),
  isGrouped: true,
  exports: true,
  view: 'audit/engagement/index',
  area: 'audit',
  liftedDefaults: {year: 'dates'},
  recordsBegin: createStartDateFinder(earliestAuditDatesSource),
  reports: [
    {title: 'engagement.reports.byState', query: {countBy: 'state'}, keywords: 'ความคืบหน้า ความก้าวหน้า แผน progress'},
    {
      title: 'engagement.reports.underWay',
      query: {
        year: 'all',
        'not.state': 'cancelled',
        'is.reportSubmittedOn': '(none)',
        'is.closedOn': '(none)',
        columns: 'agency,number,state,lead,steppedOn,step',
      },
      keywords: 'กำลังตรวจ ถึงขั้นไหน ผู้รับผิดชอบ in progress ongoing current',
    },
    {title: 'engagement.reports.byKind', query: {year: 'all', countBy: 'kind,fiscalYear'}, keywords: 'รายปี type'},
    {
      title: 'engagement.reports.byAgency',
      // As in the list of coverage, an audit counts for its whole office, and only once its fieldwork has ended.
      query: {
        year: 'all',
        'not.kind': 'consulting',
        'not.fieldworkEndedOn': '(none)',
        countBy: 'agency:office,fieldworkEndedOn',
      },
      keywords: 'กี่ครั้ง ประวัติการตรวจ auditee office',
    },
    {
      title: 'engagement.reports.late',
      query: {
        year: 'all',
        'is.reportSubmittedOn': '(none)',
        'from.daysLate': '1',
        columns: 'agency,number,state,lead,lateStep,daysLate',
        sort: '-daysLate',
      },
      keywords: 'เกินกำหนด เลยกำหนด ค้าง overdue delayed behind schedule',
    },
    {
      title: 'engagement.reports.daysToReport',
      query: {
        year: 'all',
        'from.daysToReport': '0',
        countBy: 'fiscalYear',
        measure: 'avg:daysToReport',
        columns: 'agency,number,fieldworkEndedOn,reportSubmittedOn,daysToReport',
      },
      keywords: 'ระยะเวลา กี่วัน ออกรายงาน duration how long',
    },
    {
      title: 'engagement.reports.personDays',
      query: {...personDays, uncounted: 'without'},
      keywords: personDayKeywords,
    },
    {
      title: 'engagement.reports.personDaysByYear',
      query: {...personDays, countBy: 'fiscalYear'},
      keywords: personDayKeywords,
    },
  ],
  async open(request) {
    const {deps, purpose, t} = request
    const scope = await resolveEngagementList(request)
    const {year, isAllYears} = scope.filter
    return {
      ...(await buildEngagementListSource(request, scope)),
      title: t(isAllYears ? 'engagement.leadAllYears' : 'engagement.ofYear', {year}),
      shown: usualEngagementColumns,
      href: ({id}) => engagementPath(id),
      filters: () => loadFilters(request, scope),
      uncounted: cancelledEngagements(t),
      notes: scope.unit ? [] : [t('list.covers.readable')],
      page: ({rows}) => loadPageParts(request, scope, rows),
      ...(purpose === 'export' && {exportEventOf: await buildListExportEvent(deps.db, 'audit.engagements.exported')}),
    }
  },
})
