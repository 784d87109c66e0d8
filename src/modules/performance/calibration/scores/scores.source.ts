// The columns by which the scores of a round can be sorted and counted.
import type {Translate} from '#core'
import {agencyColumn, rankedPositionLevels, type UnitDirectory} from '#modules/personnel'
import type {FormerListSource, ListColumn} from '#services/lists'
import {parseRatingBands} from '../../round/round.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import type {AppraisalScoreRow} from './scores.store.ts'

const scoreFields = {results: 'resultsScore', behaviour: 'behaviourScore', score: 'score'} as const

type ScoresRead = {
  round: CalibrationRound | null
  directory: UnitDirectory
  /** Loads the first `limit` appraisal scores, using the same query as the paginated score list. */
  readRows(limit: number): Promise<AppraisalScoreRow[]>
}

export const appraisalScoresListSource = (
  {round, directory, readRows}: ScoresRead,
  t: Translate,
): FormerListSource<AppraisalScoreRow> => ({
  columns: [
    {
      name: 'name',
      label: t('calibration.column.name'),
      value: (row) => `${row.firstName} ${row.surname}`,
      sortOnly: true,
    },
    agencyColumn<AppraisalScoreRow>(directory, (row) => row.unitId, t),
    {
      name: 'level',
      label: t('personnel.official.positionLevel'),
      value: (row) => row.positionLevel,
      order: rankedPositionLevels.map(([, level]) => level),
    },
    ...Object.entries(scoreFields).map(
      ([name, field]): ListColumn<AppraisalScoreRow> => ({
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
      order: round ? parseRatingBands(round).map(({grade}) => grade) : [],
    },
  ],
  readAll: () => readRows(Number.MAX_SAFE_INTEGER),
})
