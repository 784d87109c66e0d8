import {tilesOf} from '#services/tasks'
import {changeTiles} from './agenda/agenda-change.ts'
import {committeeTiles} from './committee/committee.tiles.ts'
import {meetingTiles} from './meeting/meeting.tiles.ts'
import {minutesTiles} from './minutes/minutes.tiles.ts'
import {offerTiles} from './offer/offer.panel.ts'
import {oversightTiles} from './oversight/oversight.tiles.ts'
import {registerTiles} from './register/register.tiles.ts'
import {letterTiles} from './resolution/resolution-letter.panel.ts'

/** The tiles on the home page, in this order. */
export const tiles = tilesOf(
  meetingTiles,
  changeTiles,
  minutesTiles,
  letterTiles,
  offerTiles,
  committeeTiles,
  registerTiles,
  oversightTiles,
)
