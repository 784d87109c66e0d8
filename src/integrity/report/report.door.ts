import type {Door} from '../../platform/http/doors.ts'
import {readSetting} from '../../platform/settings/index.ts'

export const reportDoor: Omit<Door, 'read'> = {
  under: 'report',
  label: 'publicReport.title',
  isOpen: async ({db, clock}) => (await readSetting(db, 'report.open', clock.today())) === 'on',
}
