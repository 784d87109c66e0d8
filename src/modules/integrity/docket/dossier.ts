import type {Message} from '#lib'
import type {Details, StepName} from './details.ts'
import type {AccusedTable, BarTable, DocketTable, DutyTable, StepTable} from './tables.ts'

/** A step's human-readable summary, as labelled values. `label` is a message key. */
export type StepSummary = {label: string; value: string | Message | (string | Message)[]}[]

export type Step<K extends StepName = StepName> = {
  [Kind in K]: Omit<StepTable, 'kind' | 'details' | 'said' | 'typed' | 'paper' | 'signature'> & {
    kind: Kind
    details: Details[Kind]
  }
}[K]

/** A docket with all that belongs to it. `steps` are those that were done, in order; `proposed` wait for a signature. */
export type Dossier = {
  docket: DocketTable
  accused: AccusedTable[]
  steps: Step[]
  proposed: Step[]
  duties: DutyTable[]
  bars: BarTable[]
}
