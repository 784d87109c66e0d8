// The results of a round that was appraised on paper, as a workbook gives them.
import type {TableForm} from '#lib/tables'
import type {AtColumn} from '#services/imports'
import type {AppraisalTable} from '../appraisal/tables.ts'
import {roundPath} from '../round/round.ts'

export const paperScoresPath = (roundId: string): string => `${roundPath(roundId)}/paper-scores`

export const mostRows = 5000

/** Only the total is read, since offices write the two parts now out of 100 and now out of their weight. */
export const scoresForm: TableForm = {
  name: 'appraisal-scores',
  people: true,
  mostRows,
  columns: [
    {
      field: 'nationalId',
      heading: 'เลขประจำตัวประชาชน',
      also: [/^(?:หมาย)?เลข(?:ที่)?(?:บัตร)?(?:ประจำตัว)?(?:ประชาชน|ปชช)$/, 'เลขบัตร'],
      kind: 'nationalId',
      key: true,
    },
    {
      field: 'name',
      heading: 'ชื่อ-สกุล',
      also: ['ชื่อ', 'ชื่อ-นามสกุล', 'รายชื่อ', /^(?:ชื่อ)?ผู้รับการประเมิน$/],
      kind: 'text',
      key: true,
    },
    {field: 'surname', heading: 'นามสกุล', also: ['สกุล'], kind: 'text', key: true},
    {
      field: 'score',
      heading: 'คะแนนรวม',
      also: ['รวมคะแนน', 'คะแนนประเมิน', 'คะแนนการประเมิน'],
      fallback: ['คะแนน', 'รวม'],
      kind: 'number',
      needed: true,
    },
    {field: 'grade', heading: 'ระดับผลการประเมิน', also: ['ผลการประเมิน', 'ระดับผล'], kind: 'term'},
  ],
}

type Result = Pick<AppraisalTable, 'officialId' | 'grade'> & {score: number; before: AppraisalTable | undefined}

/** A row and what will become of it. `result` is null if it is refused. */
export type ScoreRow = {
  place: number
  name: string
  outcome: 'new' | 'changed' | 'same' | 'refused'
  problems: AtColumn[]
  result: Result | null
}
