// Checks that the centre has staff who can read incoming matters.
import type {Deps} from '#core'
import {checkSecretRecordReaders, type HealthCheck} from '#services/health'
import {readSetting} from '#services/settings'
import {findAnyOpenMatter, listAccessBarsOfOpenMatters, listMatterRoleHolders} from './concern.store.ts'
import {filterUnbarredHolders, isCentreStaff} from './concern.ts'

export const isCentreStaffed = async ({db, clock}: Deps): Promise<boolean> =>
  (await listMatterRoleHolders(db, clock.today())).some(
    (holder) => isCentreStaff(holder) && holder.lastSignInAt !== null,
  )

export const matterReadersHealthCheck: HealthCheck = async ({db, clock}) => {
  const holders = await listMatterRoleHolders(db, clock.today())
  const isInUse = (await readSetting(db, 'centre.open', clock.today())) === 'on' || (await findAnyOpenMatter(db))
  const barsByMatter = Map.groupBy(await listAccessBarsOfOpenMatters(db), ({closes}) => closes).values()
  const readers = isInUse
    ? [[], ...barsByMatter].map((bars) => filterUnbarredHolders(holders, bars).filter(isCentreStaff))
    : []
  return checkSecretRecordReaders(readers, 'concern.noReader')
}
