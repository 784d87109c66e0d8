import type {Reader} from '#core'
import type {Clock} from '#lib'
import {readSetting} from '#services/settings'

export const petitionPortal = {
  under: 'tell',
  label: 'tell.title',
  isOpen: async ({db, clock}: {db: Reader; clock: Clock}) =>
    (await readSetting(db, 'centre.open', clock.today())) === 'on',
}
