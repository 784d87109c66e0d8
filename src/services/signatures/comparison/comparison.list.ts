// The list of entries that a second person compares with their scans. Those that wait come first.
import {defineList, translatedCodes} from '#services/lists'
import {comparisonStates, scanComparisonStatusBadge, type VisibleScanComparison} from './comparison.page.ts'
import {filterVisibleComparisons, selectPaperComparisons} from './comparison.store.ts'
import {comparisonPath, scanComparisonsPath} from './comparison.ts'

export const comparisonList = defineList<VisibleScanComparison>({
  path: scanComparisonsPath,
  title: 'paperComparison.many',
  allows: () => true,
  isGrouped: true,
  exports: true,
  open: ({deps, caller, t}) => ({
    columns: [
      {name: 'name', label: t('paperComparison.one'), value: (row) => t(row.label)},
      {name: 'signer', label: t('paperRecord.field.signer'), value: (row) => row.signer},
      {name: 'doneOn', label: t('paperRecord.field.doneOn'), kind: 'day', value: (row) => row.doneOn},
      {name: 'recordedOn', label: t('paperRecord.column.recordedOn'), kind: 'day', value: (row) => row.recordedOn},
      {name: 'recordedBy', label: t('paperRecord.column.recordedBy'), value: (row) => row.recordedByName},
      {
        name: 'state',
        label: t('alert.column.state'),
        value: (row) => row.state,
        ...translatedCodes(comparisonStates, 'paperComparison.state', t),
        tone: (row) => scanComparisonStatusBadge(row, t).tone,
      },
    ],
    async readAll() {
      const rows = await filterVisibleComparisons(deps, caller, await selectPaperComparisons(deps.db).execute())
      return rows.sort((one, other) => Number(other.state === 'waiting') - Number(one.state === 'waiting'))
    },
    href: ({id}) => comparisonPath(id),
    uncounted: {column: 'state', label: t('paperComparison.state.withdrawn'), test: ({state}) => state === 'withdrawn'},
    page: () => ({lead: t('paperComparison.lead'), empty: {why: t('paperComparison.none')}}),
  }),
})
