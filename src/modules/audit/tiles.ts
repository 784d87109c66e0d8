import type {Module} from '#core'
import {tilesOf} from '#services/tasks'
import {agencyTasks} from './auditee/tasks.ts'
import {followUpTiles} from './finding/board/board.tiles.ts'
import {findingTiles} from './finding/urgent/urgent.tiles.ts'
import {reviewTiles} from './paper/review.tiles.ts'
import {scheduleTiles} from './schedule/schedule.tiles.ts'
import {tasks as auditorTasks} from './tasks/tasks.ts'

/** The tiles on the home page, in this order. */
export const tiles = tilesOf(findingTiles, followUpTiles, reviewTiles, scheduleTiles)

// loaded together with the tiles, so that their queries go out as one
export const tasks: NonNullable<Module['tasks']> = async (...args) =>
  (await Promise.all([auditorTasks(...args), agencyTasks(...args)])).flat()
