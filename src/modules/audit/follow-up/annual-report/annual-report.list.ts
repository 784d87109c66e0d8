import {canSome} from '#core'
import {defineList, translatedCodes} from '#services/lists'
import {reportTones} from '../../approval.ts'
import {toListNavigation} from '../../audit-tabs.ts'
import {fieldworkTabs} from '../../fieldwork/engagement/work-tabs.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {formatAnnualReportName} from './annual-report.page.ts'
import {visibleAnnualReports} from './annual-report.store.ts'
import {annualReportPath, annualReportsPath} from './annual-report.ts'

export const annualReportList = defineList<AnnualAuditReportTable>({
  path: annualReportsPath,
  title: 'annualReport.many',
  allows: (ability) => canSome(ability, 'read', 'AnnualAuditReport'),
  isGrouped: false,
  exports: false,
  open: ({deps, ability, t}) => ({
    columns: [
      {
        name: 'name',
        label: t('annualReport.one'),
        kind: 'number',
        value: (row) => row.fiscalYear,
        text: (row) => formatAnnualReportName(row, t),
        sortOnly: true,
        width: 'wide',
      },
      {
        name: 'state',
        label: t('audit.state.title'),
        value: (row) => row.state,
        ...translatedCodes(['draft', 'proposed', 'noted'], 'audit.state', t),
        tone: (row) => reportTones[row.state],
      },
      {name: 'notedOn', label: t('report.decidedOn'), kind: 'day', value: (row) => row.notedOn},
    ],
    readAll: () => visibleAnnualReports(deps.db, ability),
    href: ({id}) => annualReportPath(id),
    page: () => ({
      ...toListNavigation(fieldworkTabs('annualReports', ability, t)),
      add: canSome(ability, 'draft', 'AnnualAuditReport') && {
        label: t('annualReport.new.title'),
        href: annualReportPath('new'),
      },
      links: [
        canSome(ability, 'propose', 'AnnualAuditReport') && {
          label: t('annualReport.fromPaper.title'),
          href: annualReportPath('from-paper'),
        },
      ],
      empty: {why: t('annualReport.none'), todo: t('annualReport.noneTodo')},
    }),
  }),
})
