import type {Json} from '#lib'
import type {RecordedByColumns} from '../assessment/tables.ts'
import type {SamplePopulationMember, StratificationKind} from './engagement-sample.ts'

declare module '#core' {
  interface Database {
    engagementSample: EngagementSampleTable
    sampledEngagement: SampledEngagementTable
  }
}

/**
 * The inputs used to draw the random sample of engagements for a quality assessment. Anyone can reproduce the sample
 * from them (docs/reference/sampling.md).
 */
export type EngagementSampleTable = RecordedByColumns & {
  id: string
  assessmentId: string
  unitId: string
  seed: string
  size: number
  strata: StratificationKind
  fromDay: string
  toDay: string
  population: Json<SamplePopulationMember[]>
  populationHash: string
  /** Why the sample was drawn again; null for the first one. */
  reason: string | null
  version: number
}

/**
 * One engagement in an assessment's sample. `stratum` is null if an assessor requested the engagement instead of
 * drawing it. `dropped` is 1 if it was removed or replaced.
 */
export type SampledEngagementTable = RecordedByColumns & {
  id: string
  assessmentId: string
  engagementId: string
  stratum: string | null
  reason: string | null
  dropped: number
}
