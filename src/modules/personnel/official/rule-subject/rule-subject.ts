import type {Fact, RuleFunctionDefinition, Subject} from '#core/rules'
import {addMonths, type Day} from '#thai'
import {positionLevels, positionTypes} from '../../position/position-level.ts'
import {calculateRetirementDate} from '../../retirement/retirement.ts'
import type {OfficialTable, ProbationAndAbsenceHistoryTable} from '../../tables.ts'
import {personnelTypes} from '../official.ts'

/**
 * The staff category as an input to compliance rules. Every record type that the civil service rules check declares it.
 * A missing value means a civil servant.
 */
export const personnelTypeFact: Fact = {
  type: 'text',
  values: personnelTypes,
  absent: 'ข้าราชการ',
  label: {th: 'ประเภทบุคลากร', en: 'kind of staff'},
}

export const positionTypeFact: Fact = {
  type: 'text',
  values: positionTypes,
  none: true,
  label: {th: 'ประเภทตำแหน่ง', en: 'position type'},
}

export const positionLevelFact: Fact = {
  type: 'text',
  values: positionLevels,
  none: true,
  label: {th: 'ระดับตำแหน่ง', en: 'position level'},
}

const retirementDayTerm: RuleFunctionDefinition = {
  gives: 'date',
  params: {birthDate: {from: 'fact', type: 'date'}, age: {from: 'parameter', type: 'int'}},
  compute: ({birthDate, age}) => calculateRetirementDate(birthDate as Day, age as number),
}

/**
 * A function for rule conditions that returns a parameter plus one. It is used because extending probation once
 * requires one more evaluation.
 */
const oneMore: RuleFunctionDefinition = {
  gives: 'int',
  params: {than: {from: 'parameter', type: 'int'}},
  words: {th: '{{than}} บวกอีกหนึ่งครั้ง', en: 'one more than {{than}}'},
  compute: ({than}) => (than as number) + 1,
}

const monthsParameter = {from: 'parameter', type: 'int'} as const

/** The last day of a stage of probation. */
const probationStageEnd: RuleFunctionDefinition = {
  gives: 'date',
  params: {
    since: {from: 'fact', type: 'date'},
    stage: {from: 'fact', type: 'text'},
    initial: monthsParameter,
    extension: monthsParameter,
    inAll: monthsParameter,
  },
  words: {
    th: '{{initial}} เดือนนับแต่{{since}} ({{extension}} เดือนสำหรับการขยายเวลาครั้งแรก และ {{inAll}} เดือนสำหรับขั้นตอนหลังจากนั้น)',
    en: '{{initial}} months after {{since}} ({{extension}} for the first extension, and {{inAll}} for later stages)',
  },
  compute: ({since, stage, initial, extension, inAll}) =>
    addMonths(since as Day, Number(stage === 'initial' ? initial : stage === 'extension' ? extension : inAll)),
}

const stageKeys = {
  initial: 'probationEvaluation.stage.initial',
  extension: 'probationEvaluation.stage.extension',
  'second-extension': 'probationEvaluation.stage.secondExtension',
  result: 'probationEvaluation.stage.result',
}

export const officialSubjectDefinition: Subject = {
  name: 'official',
  label: {th: 'บุคลากร', en: 'official'},
  facts: {
    nationalId: {type: 'text', confidential: true, label: {th: 'เลขประจำตัวประชาชน', en: 'national id'}},
    birthDate: {type: 'date', label: {th: 'วันเกิด', en: 'date of birth'}},
    retiresOn: {type: 'date', plan: true, label: {th: 'วันพ้นจากราชการ', en: 'retirement day'}},
    positionType: positionTypeFact,
    positionLevel: positionLevelFact,
    personnelType: personnelTypeFact,
    onProbationSince: {type: 'date', label: {th: 'วันเริ่มทดลองปฏิบัติหน้าที่ราชการ', en: 'first day of probation'}},
    probationEvaluations: {
      type: 'int',
      ofEntries: true,
      label: {th: 'จำนวนครั้งที่ประเมินผลการทดลองปฏิบัติหน้าที่ราชการ', en: 'probation evaluations made'},
    },
    probationExtended: {
      type: 'flag',
      label: {th: 'การขยายเวลาทดลองปฏิบัติหน้าที่ราชการ', en: 'probation extended'},
    },
    probationExtendedAgain: {
      type: 'flag',
      absent: false,
      label: {th: 'การขยายเวลาทดลองปฏิบัติหน้าที่ราชการครั้งที่สอง', en: 'probation extended a second time'},
    },
    probationStage: {
      type: 'text',
      values: Object.keys(stageKeys),
      valueKeys: stageKeys,
      absent: 'initial',
      ofOccurrence: true,
      label: {th: 'ขั้นตอนของการทดลองปฏิบัติหน้าที่ราชการ', en: 'stage of probation'},
    },
    probationStepOn: {
      type: 'date',
      ofOccurrence: true,
      label: {th: 'วันที่ประเมินหรือมีคำสั่งผลการทดลอง', en: 'date of the probation evaluation or order'},
    },
    probationRecordedOn: {
      type: 'date',
      absent: null,
      ofOccurrence: true,
      label: {th: 'วันที่บันทึกการประเมินซึ่งไม่ได้ระบุวันที่', en: 'day an undated evaluation was recorded'},
    },
    absentSince: {type: 'date', label: {th: 'วันแรกที่ขาดราชการ', en: 'first day of absence'}},
    absenceExcused: {type: 'flag', label: {th: 'เหตุอันสมควรของการขาดราชการ', en: 'absence excused'}},
    disciplinaryCaseOpenedOn: {
      type: 'date',
      disciplinary: true,
      label: {
        th: 'วันเริ่มดำเนินการทางวินัยในเรื่องการขาดราชการ',
        en: 'day the disciplinary case about the absence was opened',
      },
    },
  },
  terms: {retirementDay: retirementDayTerm, oneMore, probationStageEnd},
}

/**
 * The probation and absence columns of an official. Unlike postings and salaries, they are overwritten when they
 * change. Their past values come from a copy that is archived at each change.
 */
export const probationAndAbsenceFields = [
  'onProbationSince',
  'probationEvaluations',
  'probationExtended',
  'probationExtendedAgain',
  'absentSince',
  'absenceExcused',
  'disciplinaryCaseOpenedOn',
  'noDisciplinaryCase',
] as const satisfies readonly (keyof OfficialTable)[]

export type ProbationAndAbsence = Pick<OfficialTable, (typeof probationAndAbsenceFields)[number]>
export type PastProbationAndAbsence = ProbationAndAbsence & Pick<ProbationAndAbsenceHistoryTable, 'untilDay'>

/**
 * An official's probation and absence values on a past date. The evaluation count and the extension flag are null if
 * unknown for that date.
 */
export type ProbationAndAbsenceOnDate = Omit<ProbationAndAbsence, 'probationEvaluations' | 'probationExtended'> & {
  probationEvaluations: number | null
  probationExtended: number | null
}

export const pickProbationAndAbsence = (row: ProbationAndAbsence): ProbationAndAbsence => ({
  onProbationSince: row.onProbationSince,
  probationEvaluations: row.probationEvaluations,
  probationExtended: row.probationExtended,
  probationExtendedAgain: row.probationExtendedAgain,
  absentSince: row.absentSince,
  absenceExcused: row.absenceExcused,
  disciplinaryCaseOpenedOn: row.disciplinaryCaseOpenedOn,
  noDisciplinaryCase: row.noDisciplinaryCase,
})

/**
 * Reconstructs an official's probation and absence data as of `day`. `past` holds the earlier values and must be in
 * date order. A probation or absence that was entered late counts from its real start date, and includes any details
 * added afterwards.
 */
export function reconstructProbationAndAbsence(
  past: readonly PastProbationAndAbsence[],
  today: ProbationAndAbsence,
  day: Day,
): ProbationAndAbsenceOnDate {
  const states: ProbationAndAbsence[] = [...past.filter(({untilDay}) => untilDay > day), today]
  const absence = findRunningPeriod(states, 'absentSince', day)
  const probation = findRunningPeriod(states, 'onProbationSince', day)
  const asRecorded = probation?.first === states[0]
  const counted = asRecorded ? states[0] : probation?.last
  return {
    absentSince: absence?.last.absentSince ?? null,
    absenceExcused: absence?.last.absenceExcused ?? null,
    disciplinaryCaseOpenedOn: absence?.last.disciplinaryCaseOpenedOn ?? null,
    noDisciplinaryCase: absence?.last.noDisciplinaryCase ?? null,
    onProbationSince: probation?.last.onProbationSince ?? null,
    probationEvaluations: inferPastCount(counted?.probationEvaluations ?? 0, asRecorded),
    probationExtended: inferPastCount(counted?.probationExtended ?? 0, asRecorded),
    probationExtendedAgain: asRecorded ? (counted?.probationExtendedAgain ?? 0) : 0,
  }
}

/**
 * Works out a counter's value on a past date, such as the number of probation evaluations. If `asRecorded` is true,
 * `later` was already recorded on that date and is returned as is. Otherwise a later value of zero means that it was
 * zero then too, and any other value gives null (unknown).
 */
const inferPastCount = (later: number, asRecorded: boolean): number | null => (asRecorded || later === 0 ? later : null)

/**
 * Searches an official's history (`states`) for the absence or probation that was in progress on `day`. Returns the
 * first and last snapshots recorded during it, or null if there was none. The last snapshot is the most accurate.
 */
function findRunningPeriod(
  states: readonly ProbationAndAbsence[],
  since: 'absentSince' | 'onProbationSince',
  day: Day,
) {
  const begun = states.findIndex((state) => state[since] !== null && state[since] <= day)
  if (begun < 0) return null
  const end = states.findIndex((state, at) => at > begun && state[since] === null)
  const first = states[begun]
  const last = states.at(end < 0 ? -1 : end - 1)
  return first && last && (last[since] ?? '') <= day ? {first, last} : null
}
