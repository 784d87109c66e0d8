// The training of present and former auditors, with a row for each course that one of them attended.
import {canSome} from '#core'
import {pluckIds} from '#lib'
import {defineList, fiscalYearColumn} from '#services/lists'
import {fiscalYearOf} from '#thai'
import type {AuditorTrainingTable} from '../../tables.ts'
import {loadAuditorNames, loadAuditorRecords, visibleAuditorIds, visibleAuditors} from './auditor.store.ts'
import {auditorPath, auditorsPath, minutesToHours} from './auditor.ts'

export const auditorTrainingList = defineList<AuditorTrainingTable & {fiscalYear: number}>({
  path: '/audit/training',
  title: 'audit.training.list',
  allows: (ability) => canSome(ability, 'read', 'AuditUnit'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  reports: [
    {
      title: 'audit.training.hoursByYear',
      query: {countBy: 'auditor,fiscalYear', measure: 'sum:hours'},
      keywords: 'ชั่วโมงอบรม ชั่วโมงการพัฒนา ฝึกอบรม สัมมนา CPE CPD',
    },
  ],
  async open({deps: {db}, ability, t}) {
    const currentIds = pluckIds(await visibleAuditors(db, ability))
    const ids = [...currentIds, ...pluckIds(await visibleAuditorIds(db, ability).distinct().execute())]
    const names = await loadAuditorNames(db, ['', ...ids])
    return {
      columns: [
        {
          name: 'auditor',
          label: t('engagement.filter.auditor'),
          value: (row) => row.officialId,
          valueLabel: (id) => names.get(id) ?? t('audit.plan.formerAuditor'),
          width: 'wide',
        },
        {name: 'topic', label: t('audit.training.topic'), value: (row) => row.topic, width: 'widest'},
        {name: 'heldOn', label: t('audit.training.heldOn'), kind: 'day', value: (row) => row.heldOn},
        fiscalYearColumn(t),
        {
          name: 'hours',
          label: t('audit.training.hoursField'),
          kind: 'number',
          value: (row) => minutesToHours(row.minutes),
          sortOnly: true,
          summed: true,
        },
      ],
      readAll: async () =>
        (await loadAuditorRecords(db, ids)).trainings.map((row) => ({
          ...row,
          fiscalYear: row.fiscalYear ?? fiscalYearOf(row.heldOn),
        })),
      href: ({officialId}) => (currentIds.includes(officialId) ? auditorPath(officialId) : null),
      notes: [t('audit.training.note')],
      page: () => ({
        above: [{label: t('audit.auditors.title'), href: auditorsPath}],
        empty: {why: t('audit.training.none')},
      }),
    }
  },
})
