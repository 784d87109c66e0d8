import type {May} from '../addresses.ts'
import {formsAt, keepsDuties, readsDuties} from './duty.ts'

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

export const pmqaAddresses: Record<string, May> = {
  ...formsAt('/duties/years/:id/pmqa', steps, keepsDuties),
  'GET /duties/years/:id/pmqa/print': readsDuties,
  // Any user can be the owner of an item.
  ...formsAt('/duties/items/:id/pmqa', ['answer'], 'everybody'),
  'GET /duties/items/:id/pmqa/print': 'everybody',
  ...formsAt('/duties/items/:id/pmqa', ['gap'], keepsDuties),
}
