import {readSetting} from '#services/settings'
import type {Door} from '#web'

export const reportDoor: Omit<Door, 'read'> = {
  under: 'report',
  label: 'publicReport.title',
  isOpen: async ({db, clock}) => (await readSetting(db, 'report.open', clock.today())) === 'on',
}
