import type {Writer} from '#core'
import type {Day} from '#thai'

export const updateAppraisalReleaseDates = (db: Writer, roundId: string, from: Day, to: Day) =>
  db
    .updateTable('appraisal')
    .set((set) => ({toldOn: to, version: set('version', '+', 1)}))
    .where('roundId', '=', roundId)
    .where('toldOn', '=', from)
    .execute()
