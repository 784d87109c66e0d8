// The types of external assessment, each with its preparation steps. The types are data, so a new type needs no code.
import table from '#rules/parameters/external-assessment-kinds.json' with {type: 'json'}
import type {Lang} from '#thai'

/**
 * A preparation step. `monthsBefore`: how many months before the assessment's due date the step is due. `documents`:
 * what has to be ready. `work`: the page on which the step is carried out, 'self-assessment' or 'readiness'. `leadsTo`:
 * the assessment status in which this step and all earlier steps count as done.
 */
type KindStep = {
  monthsBefore: number
  name: Record<Lang, string>
  documents: Record<Lang, string[]>
  work?: string
  leadsTo?: string
}

/**
 * A type of external assessment. `onPaper`: the assessors use their own forms, outside Mukda. `assessors`: the
 * qualifications that each assessor needs, and whether at least one must be a Certified Internal Auditor (CIA).
 */
export type ExternalAssessmentKind = {
  kind: string
  name: Record<Lang, string>
  forms: string[]
  onPaper: boolean
  assessors: {needs: string[]; cia: boolean}
  steps: KindStep[]
  citation: {instrument: string; facts: string[]; certainty: string}
}

export const externalAssessmentKinds: readonly ExternalAssessmentKind[] = table.kinds

/** How many months before an external assessment is due the unit and the governor are warned. */
export const assessmentDueWarningMonths: number = table.warnMonths

export const findExternalAssessmentKind = (kind: string): ExternalAssessmentKind | undefined =>
  externalAssessmentKinds.find((each) => each.kind === kind)
