// The list of planned against actual days, with a row for each auditor and engagement.
import {canSome} from '#core'
import {defineList, type ListColumn, notApplicable} from '#services/lists'
import {fiscalYearOf, fiscalYearStart} from '#thai'
import {hasDestroyedEngagements} from '../../disposal/gap.store.ts'
import {listOwnAuditUnits} from '../../own-unit.ts'
import {hoursPath} from '../../planning/schedule/work-hours.ts'
import {engagementsPath, hasReachedState, isConsulting} from '../engagement/engagement.ts'
import {
  absentDaysOf,
  buildSharedEngagementColumns,
  cancelledEngagements,
} from '../engagement/engagement-list.columns.ts'
import {readEngagementYear} from '../engagement/engagement-list.source.ts'
import {listEngagementFiscalYears} from '../engagement/engagement-list.store.ts'
import {buildEngagementYearLinks} from '../engagement/work-tabs.ts'
import {type AuditorDays, listAuditorDays} from './auditor-days.store.ts'
import {auditorDaysPath} from './team.ts'

/** Days that are still to be worked would look like days saved, so there is no difference before fieldwork has ended. */
function differenceOf({plannedDays, actualDays, ...engagement}: AuditorDays) {
  if (!hasReachedState(engagement, isConsulting(engagement) ? 'final-report' : 'draft-report')) return notApplicable
  return plannedDays === null || actualDays === null ? null : Math.round((actualDays - plannedDays) * 10) / 10
}

export const auditorDaysList = defineList<AuditorDays>({
  path: auditorDaysPath,
  title: 'auditorDays.title',
  allows: (ability) => canSome(ability, 'read', 'AuditUnit'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  reports: [
    {
      title: 'auditorDays.reports.byAuditor',
      query: {countBy: 'auditor'},
      keywords: 'วันทำงาน ชั่วโมง ภาระงาน แผน ผล workload hours man-days',
    },
    {
      title: 'auditorDays.reports.byYear',
      query: {year: 'all', countBy: 'auditor,fiscalYear', measure: 'sum:actualDays'},
      keywords: 'วันทำงาน ภาระงาน workload',
    },
  ],
  async open({deps: {db}, ability, query, today, t}) {
    const period = readEngagementYear(query, today)
    const {rows, names} = await listAuditorDays(db, ability, period, today)
    const titles = new Map(rows.map(({engagementId, title}) => [engagementId, title]))
    const unitIds = (await listOwnAuditUnits(db, ability, 'read', 'Engagement')).map(({id}) => id)
    const from = period.isAllYears ? {} : {from: fiscalYearStart(period.year)}
    const lacksDestroyed = await hasDestroyedEngagements(db, {unitId: unitIds[0] ?? '', ...from})
    const days = (name: string, value: ListColumn<AuditorDays>['value']): ListColumn<AuditorDays> => ({
      name,
      label: t(`auditorDays.${name}`),
      kind: 'number',
      value,
      sortOnly: true,
      summed: true,
    })
    return {
      title: t(period.isAllYears ? 'auditorDays.ofAllYears' : 'auditorDays.ofYear', {year: period.year}),
      columns: [
        {
          name: 'auditor',
          label: t('engagement.filter.auditor'),
          value: (row) => row.officialId,
          valueLabel: (id) => names.get(id) ?? t('audit.plan.formerAuditor'),
          width: 'wide',
        },
        {
          name: 'engagement',
          label: t('engagement.one'),
          value: (row) => row.engagementId,
          valueLabel: (id) => titles.get(id) ?? t('layout.none'),
          width: 'widest',
        },
        ...buildSharedEngagementColumns<AuditorDays>(t).map((it) =>
          it.name === 'number' ? {...it, under: 'engagement'} : it,
        ),
        {...days('plannedDays', (row) => row.plannedDays ?? absentDaysOf(row)), compared: true},
        {...days('actualDays', (row) => row.actualDays ?? absentDaysOf(row)), compared: true},
        days('difference', differenceOf),
      ],
      readAll: () => rows,
      shown: ['auditor', 'engagement', 'number', 'state', 'plannedDays', 'actualDays', 'difference'],
      href: ({engagementId}) => hoursPath(engagementId),
      uncounted: cancelledEngagements(t),
      notes: [t('auditorDays.note'), t('auditorDays.scopeNote'), ...(lacksDestroyed ? [t('engagement.gap')] : [])],
      page: async () => ({
        above: [{label: t('engagement.many'), href: engagementsPath}],
        years: buildEngagementYearLinks(
          auditorDaysPath,
          period,
          [fiscalYearOf(today), ...(await listEngagementFiscalYears(db, ability, unitIds))],
          t,
        ),
        empty: {why: t('auditorDays.none')},
      }),
    }
  },
})
