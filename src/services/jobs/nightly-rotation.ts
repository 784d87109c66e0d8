// Chooses the records that a nightly recheck covers, so that the work of a night does not grow with the years.
import {encodeTime} from 'ulid'
import {type Clock, dayMs} from '#lib'
import {toEpochDayNumber} from '#thai'

/** Records created within this many days are rechecked every night. That covers a fiscal year and its closing work. */
const recentDays = 400

/** The characters in which an ID can end. IDs are spread evenly over them. */
const idCharacters = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/**
 * One night's records: those whose ID is above `recentAfterId`, and the older records whose ID ends in `idSuffix`. Every
 * older record is therefore rechecked once in 32 nights.
 */
export type NightlyRotation = {recentAfterId: string; idSuffix: string}

export const getNightlyRotation = (clock: Clock): NightlyRotation => ({
  recentAfterId: encodeTime(Date.parse(clock.now()) - recentDays * dayMs),
  idSuffix: idCharacters.charAt(toEpochDayNumber(clock.today()) % idCharacters.length),
})

export const isInNightlyRotation = ({recentAfterId, idSuffix}: NightlyRotation, id: string): boolean =>
  id > recentAfterId || id.endsWith(idSuffix)
