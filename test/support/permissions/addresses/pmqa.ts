import type {RouteAccess} from '../addresses.ts'
import {buildFormAccess, dutyEditorAccounts, dutyReaderAccounts} from './duty.ts'

const steps = [
  'profile',
  'owners',
  'score',
  'review',
  'amendment',
  'submission',
  'assessor',
  'indicator',
  'from-paper',
  'correction',
]

export const pmqaRouteAccess: Record<string, RouteAccess> = {
  ...buildFormAccess('/duties/years/:id/pmqa', steps, dutyEditorAccounts),
  'GET /duties/years/:id/pmqa/print': dutyReaderAccounts,
  // Any user can be made responsible for answering a PMQA item, so these routes are open to everybody.
  ...buildFormAccess('/duties/items/:id/pmqa', ['answer'], 'everybody'),
  'GET /duties/items/:id/pmqa/print': 'everybody',
  ...buildFormAccess('/duties/items/:id/pmqa', ['gap'], dutyEditorAccounts),
}
