// The recorded breaches of the code of conduct, the latest first.
import {type Ability, canSome, type Reader} from '#core'
import {officialPath} from '#modules/personnel'
import {buildListExportEvent, defineList} from '#services/lists'
import {conductBreaches, loadOfficialNamesAndProvinces} from './ethics.store.ts'
import {conductBreachesPath, conductBreachSanctions, conductBreachSubject} from './ethics.ts'

async function listBreaches(db: Reader, ability: Ability) {
  const rows = await conductBreaches.all(db, ability).orderBy('orderedOn', 'desc').orderBy('id', 'desc').execute()
  const officials = await loadOfficialNamesAndProvinces(db, [...new Set(rows.map(({officialId}) => officialId))])
  return rows.map((row) => ({...row, name: officials.get(row.officialId)?.name ?? null}))
}

export const conductBreachList = defineList<Awaited<ReturnType<typeof listBreaches>>[number]>({
  path: conductBreachesPath,
  title: 'misconduct.many',
  allows: (ability) => canSome(ability, 'read', conductBreachSubject),
  isGrouped: true,
  exports: true,
  async open({deps: {db}, ability, t}) {
    const measures = new Map([
      ...conductBreachSanctions.map((measure): [string, string] => [measure, t(`misconduct.measure.${measure}`)]),
      ['retracted', t('misconduct.retracted')],
    ])
    const canEdit = canSome(ability, 'edit', conductBreachSubject)
    return {
      columns: [
        {name: 'name', label: t('misconduct.field.officialId'), value: (row) => row.name, sortOnly: true},
        {name: 'standard', label: t('misconduct.field.standard'), value: (row) => row.standard, under: 'name'},
        {
          name: 'measure',
          label: t('misconduct.field.measure'),
          value: (row) => (row.retractedOn ? 'retracted' : row.measure),
          valueLabel: (measure) => measures.get(measure) ?? measure,
          order: [...measures.keys()],
        },
        {name: 'orderedOn', label: t('misconduct.field.orderedOn'), kind: 'day', value: (row) => row.orderedOn},
      ],
      readAll: () => listBreaches(db, ability),
      href: ({officialId}) => `${officialPath(officialId)}#misconduct`,
      uncounted: {column: 'measure', label: t('misconduct.retractedOnes'), test: (row) => row.retractedOn !== null},
      page: () => ({
        lead: canEdit ? t('misconduct.how') : null,
        empty: {
          why: t('misconduct.none'),
          action: canEdit ? {label: t('misconduct.find'), href: '/personnel/officials'} : null,
        },
      }),
      exportEventOf: await buildListExportEvent(db, 'duties.breaches.exported'),
    }
  },
})
