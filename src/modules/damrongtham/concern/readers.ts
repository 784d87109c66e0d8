// Checks that the centre has staff who can read incoming matters.
import type {Deps} from '#core'
import {type HealthCheck, readersAnswer} from '#services/health'
import {readSetting} from '#services/settings'
import {anyOpenMatter, barsOfOpenMatters, holdersOn} from './concern.store.ts'
import {isOfCentre, unbarred} from './concern.ts'

export const isStaffed = async ({db, clock}: Deps): Promise<boolean> =>
  (await holdersOn(db, clock.today())).some((holder) => isOfCentre(holder) && holder.lastSignInAt !== null)

export const mattersCheck: HealthCheck = async ({db, clock}) => {
  const holders = await holdersOn(db, clock.today())
  const isInUse = (await readSetting(db, 'centre.open', clock.today())) === 'on' || (await anyOpenMatter(db))
  const barsByMatter = Map.groupBy(await barsOfOpenMatters(db), ({closes}) => closes).values()
  const readers = isInUse ? [[], ...barsByMatter].map((bars) => unbarred(holders, bars).filter(isOfCentre)) : []
  return readersAnswer(readers, 'concern.noReader')
}
