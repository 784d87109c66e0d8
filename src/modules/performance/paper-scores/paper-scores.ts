// The workbook format for importing the results of a round that was appraised on paper.

import type {Reader} from '#core'
import type {Message} from '#lib'
import {buildPeriodImportTarget, type ImportTableDefinition} from '#lib/tables'
import {loadExpectedImportAgency, officialIdentityColumns} from '#modules/personnel'
import type {ColumnProblem} from '#services/imports'
import type {AppraisalRoundTable, AppraisalTable} from '../appraisal/tables.ts'
import {roundPath} from '../round/round.ts'
import {gradeColumn, scoreColumn} from '../score-column.ts'

export const paperScoresPath = (roundId: string): string => `${roundPath(roundId)}/paper-scores`

export const maxScoreImportRows = 5000

export const scoreImportFormat: ImportTableDefinition = {
  name: 'appraisal-scores',
  people: true,
  maxRows: maxScoreImportRows,
  columns: [...officialIdentityColumns, scoreColumn, gradeColumn],
}

export const buildScoreImportFormat = async (
  db: Reader,
  {startsOn, endsOn, unitId}: AppraisalRoundTable,
): Promise<ImportTableDefinition> => ({
  ...scoreImportFormat,
  target: {...buildPeriodImportTarget(startsOn, endsOn), agency: await loadExpectedImportAgency(db, unitId)},
})

type Result = Pick<AppraisalTable, 'officialId' | 'grade'> & {score: number; before: AppraisalTable | undefined}

/** A workbook row with the outcome that importing it will have. `result` is null if the row is rejected. */
export type ScoreImportRow = {
  place: number
  name: string
  outcome: 'new' | 'changed' | 'same' | 'refused'
  problems: ColumnProblem[]
  /** The reason why the row could not be matched to an official, or null if it was matched. */
  unmatched: Message | null
  result: Result | null
}
