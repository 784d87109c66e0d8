// The serious findings that have not been reported to the governor, the oldest first.
import {canSome} from '#core'
import {defineList} from '#services/lists'
import {type FindingRow, listUnreportedSeriousFindings} from '../finding.store.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {loadSeverityLevels, severityColumn} from '../severity.ts'
import {urgentReportNotice} from './urgent.page.ts'
import {loadUrgentReportDeadline, urgentFindingsPath, urgentReportStatus} from './urgent.ts'

const maxUrgentFindings = 200

export const urgentFindingList = defineList<FindingRow>({
  path: urgentFindingsPath,
  title: 'finding.urgent.title',
  allows: (ability) => canSome(ability, 'inspect', 'Finding') && canSome(ability, 'read', 'AuditUnit'),
  isGrouped: false,
  exports: false,
  async open({deps, ability, today, lang, t}) {
    const deadline = await loadUrgentReportDeadline(deps, deps.db, today)
    const statusOf = (row: FindingRow) => urgentReportStatus(row, deadline, today)
    return {
      columns: [
        {name: 'title', label: t('finding.one'), value: (row) => row.title, sortOnly: true},
        {name: 'agency', label: t('followUp.column.agency'), value: (row) => row.agencyName, under: 'title'},
        {name: 'from', label: t('followUp.column.from'), value: (row) => row.engagementTitle, under: 'title'},
        severityColumn(await loadSeverityLevels(deps.db, today), t),
        {
          name: 'dueOn',
          label: t('finding.urgent.time'),
          kind: 'day',
          value: (row) => statusOf(row)?.dueOn ?? null,
          remarks(row) {
            const status = statusOf(row)
            return [status && urgentReportNotice(status, row, lang, t)]
          },
          width: 'wide',
        },
      ],
      readAll: () => listUnreportedSeriousFindings(deps.db, ability, maxUrgentFindings),
      href: ({id}) => findingPath(id),
      ticks: {kind: 'Finding'},
      page: () => ({
        above: [{label: t('finding.many'), href: findingsPath}],
        lead: t('finding.urgent.lead', {count: deadline.workingDays}),
        empty: {why: t('finding.urgent.none')},
      }),
    }
  },
})
