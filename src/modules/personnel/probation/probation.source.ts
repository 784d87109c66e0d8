// The columns by which the probation calendar can be sorted and counted.
import type {Translate} from '#core'
import type {FormerListSource} from '#services/lists'
import type {DateCursor} from '../date-cursor.ts'
import {agencyColumn, nameColumn} from '../list-columns.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import type {ProbationRow} from './probation.store.ts'
import {type ProbationSchedule, type ProbationTab, probationTabs} from './probation.ts'

export type ProbationListItem = ProbationRow &
  DateCursor & {evaluations: ProbationSchedule; standing: Exclude<ProbationTab, 'all'>}

export const probationsSource = (
  rows: readonly ProbationListItem[],
  directory: UnitDirectory,
  t: Translate,
): FormerListSource<ProbationListItem> => ({
  columns: [
    nameColumn<ProbationListItem>(t),
    {name: 'positionTitle', label: t('personnel.official.position'), value: (row) => row.positionTitle},
    agencyColumn<ProbationListItem>(directory, (row) => row.unitId, t),
    {name: 'since', label: t('personnel.probation.head.since'), kind: 'day', value: (row) => row.onProbationSince},
    ...(['first', 'last'] as const).map((name) => ({
      name,
      label: t(`personnel.probation.head.${name}`),
      kind: 'day' as const,
      value: ({evaluations}: ProbationListItem) => evaluations[name].dueOn,
      sortOnly: true,
    })),
    {
      name: 'state',
      label: t('personnel.probation.head.standing'),
      value: (row) => row.standing,
      valueLabel: (state) => (probationTabs.some((tab) => tab === state) ? t(`personnel.probation.${state}`) : state),
      order: probationTabs,
    },
  ],
  readAll: () => rows,
})
