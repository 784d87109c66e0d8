// Summarises an auditor's other duties, training and ethics acknowledgement on a date. Pages and compliance rules use
// the same summary.
import {type Day, fiscalYearOf} from '#thai'
import type {AuditorRecords} from './planning/auditor/auditor.store.ts'
import {type DutyKind, hoursOf, isHeldOn} from './planning/auditor/auditor.ts'

export type Standing = {
  otherDuties: DutyKind[]
  committeeDuties: number
  /** The training hours that count towards the fiscal year of the summary's date. */
  trainingHours: number
  ethicsAcknowledgedOn: Day | null
}

/** Summarises each auditor's other duties, training and ethics acknowledgement on `day`, keyed by auditor ID. */
export function standings(ids: readonly string[], records: AuditorRecords, day: Day): Map<string, Standing> {
  const year = fiscalYearOf(day)
  const duties = Map.groupBy(records.duties, ({officialId}) => officialId)
  const trainings = Map.groupBy(records.trainings, ({officialId}) => officialId)
  const acknowledgements = Map.groupBy(records.acknowledgements, ({officialId}) => officialId)
  const standingOf = (id: string): Standing => {
    const currentDuties = (duties.get(id) ?? []).filter((duty) => isHeldOn(duty, day)).map(({kind}) => kind as DutyKind)
    const trained = (trainings.get(id) ?? []).filter(
      ({heldOn, fiscalYear}) => (fiscalYear ?? fiscalYearOf(heldOn)) === year && heldOn <= day,
    )
    const acknowledged = (acknowledgements.get(id) ?? []).map(({acknowledgedOn}) => acknowledgedOn)
    return {
      otherDuties: [...new Set(currentDuties.filter((kind) => kind !== 'committee'))],
      committeeDuties: currentDuties.filter((kind) => kind === 'committee').length,
      trainingHours: hoursOf(trained.reduce((sum, {minutes}) => sum + minutes, 0)),
      ethicsAcknowledgedOn:
        acknowledged
          .filter((each) => each <= day)
          .sort()
          .at(-1) ?? null,
    }
  }
  return new Map(ids.map((id) => [id, standingOf(id)]))
}
