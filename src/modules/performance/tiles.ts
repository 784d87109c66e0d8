import {tilesOf} from '#services/tasks'
import {agreementTiles} from './agreement/agreement.tiles.ts'
import {appraisalTiles} from './appraisal/appraisal.tiles.ts'
import {reminderTiles} from './calibration/progress/index.ts'

/** The tiles on the home page, in this order. */
export const tiles = tilesOf(agreementTiles, appraisalTiles, reminderTiles)
