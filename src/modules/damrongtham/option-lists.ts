// The centre's configurable lists of channels, topics, importance levels and places, which are stored as settings.

import type {Reader} from '#core'
import {truncateWithEllipsis} from '#lib'
import {readSettings} from '#services/settings'
import type {Day} from '#thai'

export async function loadCentreOptionLists(db: Reader, day: Day) {
  const setting = await readSettings(
    db,
    ['centre.channels', 'centre.topics', 'centre.importances', 'centre.places'],
    day,
  )
  return {
    channels: setting('centre.channels'),
    topics: setting('centre.topics'),
    importances: setting('centre.importances'),
    /** Each line of the setting names a district, followed by its subdistricts. */
    places: setting('centre.places').map((line) => {
      const [district = '', ...subdistricts] = line
        .split(/[\s:,]+/)
        .flatMap((name) => truncateWithEllipsis(name, 60) || [])
      return {district, subdistricts}
    }),
  }
}

export type CentreLists = Awaited<ReturnType<typeof loadCentreOptionLists>>
