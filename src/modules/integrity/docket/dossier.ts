import type {Message} from '#lib'
import type {DocketStepDetails, DocketStepName} from './details.ts'
import type {AccusedTable, DocketAccessBarTable, DocketAssignmentTable, DocketStepTable, DocketTable} from './tables.ts'

/** A step's human-readable summary, as labelled values. `label` is a message key. */
export type StepSummary = {label: string; value: string | Message | (string | Message)[]}[]

export type DocketStep<K extends DocketStepName = DocketStepName> = {
  [Kind in K]: Omit<DocketStepTable, 'kind' | 'details' | 'said' | 'typed' | 'paper' | 'signatureId'> & {
    kind: Kind
    details: DocketStepDetails[Kind]
  }
}[K]

/**
 * A docket with its accused, steps, staff assignments (`duties`) and access bars. `steps` holds the completed
 * procedural steps in order, and `proposed` holds those awaiting a signature.
 */
export type Dossier = {
  docket: DocketTable
  accused: AccusedTable[]
  steps: DocketStep[]
  proposed: DocketStep[]
  duties: DocketAssignmentTable[]
  bars: DocketAccessBarTable[]
}
