// The announced ITA results, the latest year first.
import {can, canSome} from '#core'
import {defineList, fiscalYearColumn, type ListColumn} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {integrityMeasureCrumbs} from './measure.page.ts'
import {type ItaResult, itaResultSubject, itaResultsPath, type itaScoreParts, yearMeasuresPath} from './measure.ts'

export const itaResultList = defineList<ItaResult>({
  path: itaResultsPath,
  title: 'measure.results.title',
  allows: (ability) => canSome(ability, 'read', itaResultSubject),
  isGrouped: true,
  exports: true,
  area: 'governance',
  reports: [
    {
      title: 'measure.results.byYear',
      query: {countBy: 'fiscalYear', measure: 'avg:total'},
      keywords: 'คุณธรรม ความโปร่งใส แนวโน้ม IIT EIT OIT integrity transparency trend',
    },
  ],
  open({deps: {db}, ability, today, t}) {
    const score = (name: (typeof itaScoreParts)[number]): ListColumn<ItaResult> => ({
      name,
      label: t(`measure.results.${name}`),
      kind: 'number',
      value: (row) => row[name] / 100,
      sortOnly: true,
      averagedOnly: true,
    })
    return {
      columns: [
        fiscalYearColumn(t),
        score('total'),
        ...(['iit', 'eit', 'oit'] as const).map((name) => ({...score(name), beside: 'avg:total'})),
      ],
      async readAll() {
        const rows = await db.selectFrom('itaResult').selectAll().orderBy('fiscalYear', 'desc').execute()
        return rows.filter((row) => can(ability, 'read', itaResultSubject, row))
      },
      // A result is shown with the measures of the following year, which respond to it.
      href: ({fiscalYear}) => yearMeasuresPath(fiscalYear + 1),
      page: () => ({above: integrityMeasureCrumbs(fiscalYearOf(today), t), empty: {why: t('measure.results.none')}}),
    }
  },
})
