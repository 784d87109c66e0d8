import {tilesOf} from '#services/tasks'
import {agreementTiles} from './agreement/agreement.tiles.ts'
import {appraisalTiles} from './appraisal/appraisal.tiles.ts'
import {reminderTiles} from './calibration/progress/index.ts'

const withReminders: typeof appraisalTiles = async (deps, caller) => {
  const waiting = await appraisalTiles(deps, caller)
  return waiting.length === 0 ? [] : [...waiting, ...(await reminderTiles(deps, caller))]
}

/** The tiles on the home page, in this order. */
export const tiles = tilesOf(agreementTiles, withReminders)
