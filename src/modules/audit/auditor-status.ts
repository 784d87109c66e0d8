// Summarises an auditor's other duties, training and ethics acknowledgement on a date. Pages and compliance rules use
// the same summary.
import {type Day, fiscalYearOf} from '#thai'
import type {AuditorRecords} from './planning/auditor/auditor.store.ts'
import {type AuditorDutyKind, isDutyActiveOn, minutesToHours} from './planning/auditor/auditor.ts'

export type AuditorStatus = {
  otherDuties: AuditorDutyKind[]
  committeeDuties: number
  /** The training hours that count towards the fiscal year of the summary's date. */
  trainingHours: number
  ethicsAcknowledgedOn: Day | null
}

/** Summarises each auditor's other duties, training and ethics acknowledgement on `day`, keyed by auditor ID. */
export function buildAuditorStatuses(
  ids: readonly string[],
  records: AuditorRecords,
  day: Day,
): Map<string, AuditorStatus> {
  const year = fiscalYearOf(day)
  const duties = Map.groupBy(records.duties, ({officialId}) => officialId)
  const trainings = Map.groupBy(records.trainings, ({officialId}) => officialId)
  const acknowledgements = Map.groupBy(records.acknowledgements, ({officialId}) => officialId)
  const buildStatus = (id: string): AuditorStatus => {
    const currentDuties = (duties.get(id) ?? [])
      .filter((duty) => isDutyActiveOn(duty, day))
      .map(({kind}) => kind as AuditorDutyKind)
    const trained = (trainings.get(id) ?? []).filter(
      ({heldOn, fiscalYear}) => (fiscalYear ?? fiscalYearOf(heldOn)) === year && heldOn <= day,
    )
    const acknowledged = (acknowledgements.get(id) ?? []).map(({acknowledgedOn}) => acknowledgedOn)
    return {
      otherDuties: [...new Set(currentDuties.filter((kind) => kind !== 'committee'))],
      committeeDuties: currentDuties.filter((kind) => kind === 'committee').length,
      trainingHours: minutesToHours(trained.reduce((sum, {minutes}) => sum + minutes, 0)),
      ethicsAcknowledgedOn:
        acknowledged
          .filter((each) => each <= day)
          .sort()
          .at(-1) ?? null,
    }
  }
  return new Map(ids.map((id) => [id, buildStatus(id)]))
}
