import type {Clock} from '../../platform/clock.ts'
import type {Reader} from '../../platform/db/database.ts'
import {readSetting} from '../../platform/settings/index.ts'

export const tellDoor = {
  under: 'tell',
  label: 'tell.title',
  isOpen: async ({db, clock}: {db: Reader; clock: Clock}) =>
    (await readSetting(db, 'centre.open', clock.today())) === 'on',
}
