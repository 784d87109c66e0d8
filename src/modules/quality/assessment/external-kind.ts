// The kinds of external assessors, with the steps that prepare their assessment. They are data: a new kind needs no
// code.
import table from '#rules/parameters/external-assessment-kinds.json' with {type: 'json'}
import type {Lang} from '#thai'

/**
 * `monthsBefore`: how many months before the assessment is due the step has to be done. `documents`: what has to be
 * ready. `work`: the page on which the step is worked at, 'self-assessment' or 'readiness'. `leadsTo`: the state of
 * the assessment in which this step and all before it lie behind.
 */
type KindStep = {
  monthsBefore: number
  name: Record<Lang, string>
  documents: Record<Lang, string[]>
  work?: string
  leadsTo?: string
}

/**
 * `onPaper`: its assessors work on forms of their own. `assessors`: the qualifications that each of them needs, and
 * whether at least one must hold the CIA.
 */
export type ExternalKind = {
  kind: string
  name: Record<Lang, string>
  forms: string[]
  onPaper: boolean
  assessors: {needs: string[]; cia: boolean}
  steps: KindStep[]
  citation: {instrument: string; facts: string[]; certainty: string}
}

export const externalKinds: readonly ExternalKind[] = table.kinds

/** How many months before an external assessment is due the unit and the governor are warned. */
export const warnMonths: number = table.warnMonths

export const externalKind = (kind: string): ExternalKind | undefined => externalKinds.find((each) => each.kind === kind)
