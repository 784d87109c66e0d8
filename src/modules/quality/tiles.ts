import {tilesOf} from '#services/tasks'
import {assessorTiles} from './assessor/assessor.tiles.ts'
import {qualityTiles} from './quality.tiles.ts'
import {readinessTiles} from './readiness/readiness.tiles.ts'

/** The tiles on the home page, in this order. */
export const tiles = tilesOf(qualityTiles, assessorTiles, readinessTiles)
