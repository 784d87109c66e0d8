// The agencies' assessments of internal control, the latest year first.
import {canSome} from '#core'
import {unitColumn, unitDirectory} from '#modules/personnel'
import {defineList, fiscalYearColumn, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {daysBetween, fiscalYearEnd} from '#thai'
import {fiscalYearFilter, listRelativeYearOptions, readFilters} from '#web/fields'
import {assessmentPath, assessmentSubject, assessmentsPath, reportSubject} from '../control.ts'
import {controlHomeCrumb} from '../forms.ts'
import {controlStateBadge} from '../page.ts'
import {listVisibleControlAssessments} from './assessment.store.ts'
import {isAssessmentOverdue} from './assessment.ts'

type Row = Awaited<ReturnType<typeof listVisibleControlAssessments>>[number]

const states = ['draft', 'returned', 'submitted'] as const

export const controlAssessmentList = defineList<Row>({
  path: assessmentsPath,
  title: 'control.assessment',
  allows: (ability) => canSome(ability, 'read', reportSubject) && canSome(ability, 'read', assessmentSubject),
  isGrouped: true,
  exports: true,
  area: 'governance',
  reports: [
    {
      title: 'control.reports.byState',
      query: {countBy: 'fiscalYear,state'},
      keywords: 'ปค.4 ปค.5 ควบคุมภายใน submitted',
    },
    {
      title: 'control.reports.unsubmitted',
      // An assessment covers a whole year, so nobody owes that of the current year yet.
      query: {year: 'last', sort: 'state'},
      keywords: 'ปค.4 ปค.5 ค้างส่ง ล่าช้า late missing',
    },
    {
      title: 'control.reports.risksByAgency',
      query: {'is.state': 'submitted', countBy: 'agency,fiscalYear', measure: 'sum:risks'},
      keywords: 'ปค.5 จุดอ่อน weaknesses',
    },
  ],
  async open({deps: {db}, ability, query, today, t}) {
    const {year} = readFilters(query, {year: fiscalYearFilter(today)})
    const count = (name: 'risks' | 'improvements'): ListColumn<Row> => ({
      name,
      label: t(`control.column.${name}`),
      kind: 'number',
      // An agency that has not submitted may still add rows.
      value: (row) => (row.state === 'submitted' ? Number(row[name]) : null),
      unrecordedLabel: t('control.column.unsubmitted'),
      sortOnly: true,
    })
    const agency = {name: 'agency', label: t('roster.field.agency'), unitOf: (row: Row) => row.unitId}
    return {
      columns: [
        {
          ...unitColumn(await unitDirectory(db), t, {...agency, dayOf: (row) => fiscalYearEnd(row.fiscalYear)}),
          text: (row) => row.agency,
        },
        fiscalYearColumn(t),
        {
          name: 'state',
          label: t('control.field.state'),
          value: (row) => row.state,
          ...translatedCodes(states, 'control.state', t),
          tone: (row) => controlStateBadge(row.state, t).tone,
        },
        {name: 'dueOn', label: t('control.column.dueOn'), kind: 'day', value: (row) => row.dueOn},
        {
          name: 'submittedOn',
          label: t('control.field.submittedOn'),
          kind: 'day',
          value: (row) => (row.state === 'submitted' ? row.submittedOn : notApplicable),
        },
        count('risks'),
        count('improvements'),
        {
          name: 'daysOverdue',
          label: t('control.column.daysOverdue'),
          kind: 'number',
          value: (row) => (isAssessmentOverdue(row, row.dueOn, today) ? daysBetween(row.dueOn, today) : notApplicable),
          sortOnly: true,
          averagedOnly: true,
          bands: [8, 31, 91],
        },
      ],
      readAll: async () =>
        (await listVisibleControlAssessments(db, ability)).filter(({fiscalYear}) => !year || fiscalYear === year),
      filters: () => [{name: 'year', label: 'list.relativeYear', options: listRelativeYearOptions(today, t)}],
      shown: ['agency', 'fiscalYear', 'state', 'dueOn', 'submittedOn', 'risks', 'improvements'],
      href: ({id}) => assessmentPath(id),
      notes: [t('control.onlyRequested')],
      page: () => ({above: [controlHomeCrumb(t)], empty: {why: t('control.none.report')}}),
    }
  },
})
