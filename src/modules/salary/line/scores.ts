// The scores of a round as a workbook, for an office that appraises on paper or in another system.
import {buildPeriodImportTarget, type Column, type ImportTableDefinition} from '#lib/tables'
import {gradeColumn, scoreColumn} from '#modules/performance'
import {officialIdentityColumns} from '#modules/personnel'
import {isEmployeeRound, type RoundKey, salaryRoundDates} from '../round/round.ts'

export const maxSalaryScoreRows = 10_000

const halfYears: Column[] = [
  {
    field: 'firstScore',
    heading: 'คะแนนครึ่งปีแรก',
    also: ['ครึ่งปีแรก', /^(?:คะแนน|ผลการประเมิน)?(?:ครั้ง|รอบ)(?:ที่)?1$/],
    kind: 'number',
    unit: 'คะแนน',
    places: 2,
    needed: true,
  },
  {
    field: 'score',
    heading: 'คะแนนครึ่งปีหลัง',
    also: ['ครึ่งปีหลัง', /^(?:คะแนน|ผลการประเมิน)?(?:ครั้ง|รอบ)(?:ที่)?2$/],
    kind: 'number',
    unit: 'คะแนน',
    places: 2,
    needed: true,
  },
]

export const buildSalaryScoreImportLayout = (round: RoundKey): ImportTableDefinition => ({
  name: isEmployeeRound(round) ? 'wage-scores' : 'salary-scores',
  target: buildPeriodImportTarget(salaryRoundDates(round).from, salaryRoundDates(round).to),
  people: true,
  maxRows: maxSalaryScoreRows,
  columns: [...officialIdentityColumns, ...(isEmployeeRound(round) ? halfYears : [scoreColumn]), gradeColumn],
})
