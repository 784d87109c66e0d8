import type {RecordKind} from '#core'
import {unitAssessors} from '../assessor/unit-assessor.store.ts'
import {rounds} from '../round/round.store.ts'
import {forms, grievances, results} from './records.store.ts'

/**
 * Events about the result are kept apart from those about the form, because officials may read them only after they are
 * told.
 */
export const appraisalRecords: Record<string, RecordKind> = {
  ...rounds.record,
  ...forms.record,
  ...results.record,
  ...grievances.record,
  ...unitAssessors.record,
}
