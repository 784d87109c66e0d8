import type {RecordKind} from '#core'
import {unitAssessors} from '../assessor/unit-assessor.store.ts'
import {appraisalRounds} from '../round/round.store.ts'
import {appraisalForms, appraisalGrievances, appraisalResultEntity} from './records.store.ts'

/**
 * The record types of appraisals. Events about a result are kept separate from those about its appraisal, because the
 * official may read them only after the result is released.
 */
export const appraisalRecords: Record<string, RecordKind> = {
  ...appraisalRounds.record,
  ...appraisalForms.record,
  ...appraisalResultEntity.record,
  ...appraisalGrievances.record,
  ...unitAssessors.record,
}
