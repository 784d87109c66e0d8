// The columns by which the scores of a round can be sorted and counted.
import type {Translate} from '#core'
import {agencyColumn, type Directory} from '#modules/personnel'
import type {ListColumn, ListSource} from '#services/lists'
import {bandsOf} from '../../round/round.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import type {ScoredRow} from './scores.store.ts'

const scoreFields = {results: 'resultsScore', behaviour: 'behaviourScore', score: 'score'} as const

type ScoresRead = {
  round: FollowedRound | null
  directory: Directory
  /** Reads the first rows of the list with the query that also serves its pages. */
  readRows(limit: number): Promise<ScoredRow[]>
}

export const scoresSource = ({round, directory, readRows}: ScoresRead, t: Translate): ListSource<ScoredRow> => ({
  columns: [
    {
      name: 'name',
      label: t('calibration.column.name'),
      value: (row) => `${row.firstName} ${row.surname}`,
      sortOnly: true,
    },
    agencyColumn<ScoredRow>(directory, (row) => row.unitId, t),
    {name: 'level', label: t('personnel.official.positionLevel'), value: (row) => row.positionLevel},
    ...Object.entries(scoreFields).map(
      ([name, field]): ListColumn<ScoredRow> => ({
        name,
        label: t(`calibration.column.${name}`),
        kind: 'number',
        value: (row) => row[field],
        sortOnly: true,
      }),
    ),
    {
      name: 'grade',
      label: t('calibration.column.grade'),
      value: (row) => row.grade,
      order: round ? bandsOf(round).map(({grade}) => grade) : [],
    },
  ],
  readAll: () => readRows(Number.MAX_SAFE_INTEGER),
})
