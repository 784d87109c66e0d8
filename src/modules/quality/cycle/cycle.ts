// The five years between two external assessments: when the next one is due, and the steps that prepare it.
import {addMonths, addYears, type Day, type Lang} from '#thai'
import {assessmentDueWarningMonths, findExternalAssessmentKind} from '../assessment/external-kind.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import type {CycleStepTable} from './tables.ts'

/**
 * When the audit unit's next external assessment is due. It is due a set number of years after `from`, the date of the
 * last assessment or of the unit's establishment. All fields are null if that date or the number of years is unknown.
 */
export type AssessmentCycle = {
  from: Day | null
  counts: 'assessment' | 'establishment' | null
  dueOn: Day | null
  warnOn: Day | null
}

/**
 * Calculates when the next external assessment is due, counting from the last one, or else from the unit's
 * establishment. `years` is null when no rule sets the interval.
 */
export function calculateAssessmentCycle(
  lastCompletedOn: Day | null,
  establishedOn: Day | null,
  years: number | null,
): AssessmentCycle {
  const from = lastCompletedOn ?? establishedOn
  if (from === null || years === null) return {from: null, counts: null, dueOn: null, warnOn: null}
  const dueOn = addYears(from, years)
  return {
    from,
    counts: lastCompletedOn ? 'assessment' : 'establishment',
    dueOn,
    warnOn: addMonths(dueOn, -assessmentDueWarningMonths),
  }
}

type Assessment = Pick<QualityAssessmentTable, 'id' | 'unitId' | 'kind'>

/**
 * Builds the standard preparation steps for this type of external assessment. Each step is due a fixed number of months
 * before `dueOn`. Step names are official text, so they default to Thai.
 */
export const buildPreparationSteps = ({id, unitId, kind}: Assessment, dueOn: Day, lang: Lang = 'th') =>
  (findExternalAssessmentKind(kind)?.steps ?? []).map(({name, documents, monthsBefore}, at) => ({
    assessmentId: id,
    unitId,
    place: at + 1,
    name: name[lang],
    documents: documents[lang].join('\n') || null,
    dueOn: addMonths(dueOn, -monthsBefore),
  }))

/** Returns a preparation step's status on a date. `soon` means due within a month. */
export function cycleStepStatus({doneOn, dueOn}: Pick<CycleStepTable, 'doneOn' | 'dueOn'>, today: Day) {
  if (doneOn !== null) return 'done'
  if (dueOn < today) return 'late'
  return dueOn <= addMonths(today, 1) ? 'soon' : 'ahead'
}
