import type {May, Who} from '../addresses.ts'
import {formsAt, readsDuties} from './duty.ts'

const hr: Who[] = ['hr-head', 'hr-officer']

export const opennessAddresses: Record<string, May> = {
  'GET /open': 'public',
  'GET /open/:year': 'public',
  'GET /open/:year/:code': 'public',
  'GET /open/:year/:code/:file': 'public',
  'GET /duties/years/:id/disclosures': readsDuties,
  ...formsAt('/duties/years/:id', ['calendar', 'publication'], hr),
  ...formsAt(
    '/duties/items/:id/disclosure',
    ['pages', 'link', 'file', 'date/:edition', 'withdrawal/:edition', 'score'],
    hr,
  ),
  'GET /duties/items/:id/disclosure/editions/:edition': 'everybody',
  'GET /duties/measures': readsDuties,
  ...formsAt('/duties/measures', ['result', 'new'], hr),
  'GET /duties/measures/:id': readsDuties,
  'POST /duties/measures/:id': hr,
  'POST /duties/measures/:id/remove': hr,
}
