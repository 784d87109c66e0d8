// The findings of one engagement, with its drafts.
import {can, canSome} from '#core'
import {defineList} from '#services/lists'
import {listAuditedAgencies} from '../../fieldwork/agency/engagement-agency.store.ts'
import type {EngagementRow} from '../../fieldwork/engagement/engagement.store.ts'
import {
  engagementPath,
  engagementsPath,
  isConsulting,
  isEngagementClosedOrCancelled,
} from '../../fieldwork/engagement/engagement.ts'
import {engagementTabs} from '../../fieldwork/engagement/engagement-tabs.page.ts'
import {loadInspectableEngagement} from '../../fieldwork/team/finding-access.ts'
import {progressColumn} from './board/board.page.ts'
import {listInspectableFindings} from './finding.store.ts'
import {acceptsDraftFindings, commonFindingPath, engagementFindingsPath, findingPath} from './finding.ts'
import {awaitsUrgentReport, missingText, responseStatusText} from './finding-list.page.ts'
import {loadSeverityLevels, severityColumn} from './severity.ts'

type Row = Awaited<ReturnType<typeof listInspectableFindings>>[number]

export const engagementFindingList = defineList<Row, EngagementRow>({
  path: engagementFindingsPath(':id'),
  title: 'finding.many',
  allows: (ability) => canSome(ability, 'inspect', 'Finding'),
  load: loadInspectableEngagement,
  isGrouped: false,
  exports: false,
  view: 'audit/finding/index',
  pageSize: 200,
  async open(request, engagement) {
    const {deps, ability, today, t} = request
    const rows = await listInspectableFindings(deps.db, ability, engagement.id)
    const missingOf = (row: Row) => (row.state === 'draft' ? missingText(row, t) : null)
    const canAdd =
      can(ability, 'draft', 'Finding', {unitId: engagement.unitId}) &&
      acceptsDraftFindings(engagement) &&
      !isConsulting(engagement) &&
      !isEngagementClosedOrCancelled(engagement)
    const isRound = (await listAuditedAgencies(deps.db, engagement.id)).length > 1
    const addOne = canAdd && {label: t('finding.form.new.title'), href: `${engagementFindingsPath(engagement.id)}/new`}
    const addCommon = canAdd &&
      isRound && {label: t('commonFinding.form.add.title'), href: commonFindingPath(engagement.id)}
    return {
      columns: [
        {
          name: 'title',
          label: t('finding.one'),
          kind: 'number',
          value: (row) => row.number,
          text: ({number, title}) => `${number}. ${title}`,
          remarks: (row) => [
            missingOf(row) && `${t('finding.missing')} ${missingOf(row)}`,
            responseStatusText(row, t),
            awaitsUrgentReport(row) && {text: t('finding.urgent.mark'), tone: 'danger'},
          ],
          sortOnly: true,
          width: 'widest',
        },
        {name: 'agency', label: t('followUp.column.agency'), value: (row) => row.agencyName, under: 'title'},
        severityColumn(await loadSeverityLevels(deps.db, today), t),
        progressColumn(t),
        {name: 'dueOn', label: t('finding.field.dueOn'), kind: 'day', value: (row) => row.dueOn},
      ],
      readAll: () => rows,
      href: ({id}) => findingPath(id),
      ticks: {kind: 'Finding'},
      page: () => ({
        above: [
          {label: t('finding.engagements'), href: engagementsPath},
          {label: engagement.title, href: engagementPath(engagement.id)},
        ],
        slots: {engagementTabs: engagementTabs(engagement, request, 'findings')},
        lead: t('finding.list.lead', {count: rows.length, incomplete: rows.filter(missingOf).length}),
        add: addCommon || addOne,
        links: [addCommon && addOne],
        empty: {
          why: t('finding.list.none'),
          todo: t(isConsulting(engagement) ? 'finding.problem.consulting' : 'finding.list.noneTodo'),
        },
      }),
    }
  },
})
