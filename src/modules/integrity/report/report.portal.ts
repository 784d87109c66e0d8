import {readSetting} from '#services/settings'
import type {Portal} from '#web'

export const complaintPortal: Omit<Portal, 'read'> = {
  under: 'report',
  label: 'publicReport.title',
  isOpen: async ({db, clock}) => (await readSetting(db, 'report.open', clock.today())) === 'on',
}
