import type {Deps, Reader} from '#core'
import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'
import {type Day, fiscalYearOf} from '#thai'

/**
 * Determines the date from which Mukda's personnel records cover the province, using the earliest orders drafted in
 * Mukda. Orders entered from paper are ignored, because an old order may have been entered for just one person's
 * history.
 */
export const personnelRecordsStartDateSource: RecordKeepingStartSource = {
  setting: 'records.personnel',
  firstDays: (db) => listEarliestDates(db.selectFrom('personnelOrder').where('origin', '=', 'own'), 'orderedOn'),
}

/** Leave forms have a start of their own, because an office may enter them long after its first orders. */
export const leaveRecordsStartDateSource: RecordKeepingStartSource = {
  setting: 'records.personnel',
  firstDays: (db) => listEarliestDates(db.selectFrom('officialLeave'), 'fromDay'),
}

declare module '#core' {
  interface Module {
    /** The day from which the personnel files have all training. */
    trainingRecordsBegin?(db: Reader, today: Day): Promise<Day | null>
  }
}

export const findTrainingRecordsBegin = async ({db, modules}: Deps, today: Day): Promise<Day | null> =>
  (await modules.find((each) => each.trainingRecordsBegin)?.trainingRecordsBegin?.(db, today)) ?? null

/** The current fiscal year always counts as recorded, because its training is being entered. */
export const isBeforeTrainingRecords = (day: Day, beginsOn: Day | null, today: Day): boolean =>
  fiscalYearOf(day) < Math.min(fiscalYearOf(beginsOn ?? today), fiscalYearOf(today))
