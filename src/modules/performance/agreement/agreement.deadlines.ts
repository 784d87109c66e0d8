// The deadlines of agreements: signing them, and reporting on each period.
import {type Action, type Caller, can} from '#core'
import {formatResultKey, listRuleDeadlines} from '#modules/compliance'
import {buildOverdueByAgencyBriefing} from '#services/briefing'
import {audienceWithPermission, defineDeadlineSource, summariseAsOneLine} from '#services/tasks'
import {dashboardPath} from '../dashboard/year-context.ts'
import {listOverdueAgreementReports, loadAgreementTitleParts} from '../report/report.store.ts'
import {agreementReportPath} from '../report/report.ts'
import {agreementPath, agreementSubject, agreementsPath} from './agreement.ts'

const completeRuleId = 'public-sector-development/agreement-complete'
const overdueReportsPath = `${dashboardPath}#waiting`

type AgreementRow = {unitId: string; level: string; officialId: string | null}

/** Selects the rows on whose agreement the user may act. Most users have no role, and so only their own agreement. */
function filterPermitted<Row extends AgreementRow>(
  {actor, ability}: Caller,
  action: Action<'Agreement'>,
  rows: readonly Row[],
): Row[] {
  const hasRole = actor.grants.length + actor.mandates.length > 0
  return rows.filter(
    (row) => (hasRole || row.officialId === actor.officialId) && can(ability, action, agreementSubject, row),
  )
}

type TitleParts = {officialId: string | null; unitName: string; makerName: string; fiscalYear: number}

const titleValues = ({officialId, unitName, makerName, fiscalYear}: TitleParts) => ({
  name: officialId === null ? unitName : makerName,
  year: String(fiscalYear),
})

/** Names a report by its agreement and period. */
export const nameReport = (report: TitleParts & {period: number; returnReason?: string | null}) => ({
  key: report.returnReason ? 'agreement.tile.returnedItem' : 'agreement.tile.item',
  values: {...titleValues(report), months: report.period},
})

/** Who may complete an agreement depends on its level and its official, which a rule's result does not store. */
export const agreementDeadlines = defineDeadlineSource(audienceWithPermission('propose', agreementSubject), {
  rules: [completeRuleId],
  async list(deps) {
    const deadlines = await listRuleDeadlines(deps, [completeRuleId])
    const rows = await loadAgreementTitleParts(deps.db, [...new Set(deadlines.map(({subjectId}) => subjectId))])
    const byId = new Map(rows.map((row) => [row.id, row]))
    return deadlines.flatMap((deadline) => {
      const agreement = byId.get(deadline.subjectId)
      return agreement ? {...agreement, dueOn: deadline.dueOn, duty: formatResultKey(deadline)} : []
    })
  },
  toTasks: (_, caller, open) =>
    filterPermitted(caller, 'propose', open).map(({id, state, dueOn, duty, ...agreement}) => ({
      label: {key: `agreement.task.${state === 'proposed' || state === 'half-signed' ? 'sign' : 'complete'}`},
      about: {key: 'agreement.title', values: titleValues(agreement)},
      href: agreementPath(id),
      ...(state === 'half-signed' && {form: `${agreementPath(id)}/signature`}),
      dueOn,
      duty,
    })),
  summariseOverdue: (_, caller, overdue) =>
    summariseAsOneLine('agreement.task.unsigned', agreementsPath, filterPermitted(caller, 'read', overdue).length),
})

export const reportDeadlines = defineDeadlineSource(audienceWithPermission('report', agreementSubject), {
  list: ({db, clock}) => listOverdueAgreementReports(db, clock.today()),
  toTasks: (_, caller, open) =>
    filterPermitted(caller, 'report', open).map((report) => ({
      label: {key: 'agreement.tile.reports'},
      about: nameReport(report),
      href: agreementReportPath(report.agreementId, report.period),
      dueOn: report.dueOn,
    })),
  summariseOverdue(_, caller, overdue) {
    const byUnit = Map.groupBy(filterPermitted(caller, 'read', overdue), ({unitId}) => unitId)
    const agencies = [...byUnit.values()]
      .map((reports) => ({agency: reports[0]?.unitName ?? '', count: reports.length, href: overdueReportsPath}))
      .sort((one, other) => other.count - one.count)
    return [buildOverdueByAgencyBriefing('monday.list.agreements', overdueReportsPath, agencies)]
  },
})
