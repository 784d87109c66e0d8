// The units for which HR has named an assessor, the latest first.
import {canSome} from '#core'
import {defineList, notApplicable} from '#services/lists'
import {personColumn} from '../list-parts.ts'
import {appraisalsCrumb} from '../round/round.ts'
import {listUnitAssessors} from './unit-assessor.store.ts'
import {unitAssessorSubject, unitAssessorsPath} from './unit-assessor.ts'

export const unitAssessorList = defineList<Awaited<ReturnType<typeof listUnitAssessors>>[number]>({
  path: unitAssessorsPath,
  title: 'unitAssessor.many',
  allows: (ability) => canSome(ability, 'edit', unitAssessorSubject),
  isGrouped: false,
  exports: false,
  open: ({deps, ability, today, t}) => ({
    columns: [
      {name: 'unit', label: t('unitAssessor.field.unitId'), value: (row) => row.unitName, width: 'wide'},
      personColumn(t('unitAssessor.field.assessor')),
      {name: 'fromDay', label: t('unitAssessor.field.fromDay'), kind: 'day', value: (row) => row.fromDay},
      {name: 'toDay', label: t('unitAssessor.field.toDay'), kind: 'day', value: (row) => row.toDay ?? notApplicable},
      {name: 'reason', label: t('unitAssessor.field.reason'), value: (row) => row.reason, sortOnly: true},
    ],
    readAll: () => listUnitAssessors(deps.db, ability),
    rowActions: ({id, toDay}) => [
      (toDay === null || toDay >= today) && {
        label: t('unitAssessor.end.title'),
        href: `${unitAssessorsPath}/${id}/end`,
      },
      {label: t('unitAssessor.withdrawal.title'), href: `${unitAssessorsPath}/${id}/withdrawal`},
    ],
    page: () => ({
      above: [appraisalsCrumb(t)],
      lead: t('unitAssessor.lead'),
      add: {label: t('unitAssessor.name.title'), href: `${unitAssessorsPath}/new`},
      empty: {why: t('unitAssessor.none')},
    }),
  }),
})
