import type {Deps} from '#core'
import {committeeNamed} from '#modules/committee'
import type {PageReader} from '#web'
import type {Directory} from '../calibration.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import {screeningShown} from './screening.page.ts'
import {opinionsOf, visibleScreening} from './screening.store.ts'

/** The screening committee of a round and its opinions, if this reader may see them. */
export async function readScreening(
  {db}: Pick<Deps, 'db'>,
  round: FollowedRound,
  directory: Directory,
  reader: PageReader,
) {
  const screening = (await visibleScreening(db, reader.ability, round.id)) ?? null
  const committee = screening === null ? null : await committeeNamed(db, screening.committeeId)
  // of his own form nobody reads what was said before he is told his result
  const opinions = screening === null ? [] : await opinionsOf(db, round.id)
  return screeningShown({round, screening, committee, opinions, directory}, reader)
}
