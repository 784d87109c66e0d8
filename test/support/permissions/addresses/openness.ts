import type {RouteAccess, TestAccountName} from '../addresses.ts'
import {buildFormAccess, dutyReaderAccounts} from './duty.ts'

const hr: TestAccountName[] = ['hr-head', 'hr-officer']

export const opennessRouteAccess: Record<string, RouteAccess> = {
  'GET /open': 'public',
  'GET /open/:year': 'public',
  'GET /open/:year/:code': 'public',
  'GET /open/:year/:code/:file': 'public',
  'GET /duties/years/:id/disclosures': dutyReaderAccounts,
  'GET /duties/years/:id/disclosures/export.xlsx': dutyReaderAccounts,
  ...buildFormAccess('/duties/years/:id', ['calendar', 'publication'], hr),
  ...buildFormAccess(
    '/duties/items/:id/disclosure',
    ['pages', 'link', 'file', 'date/:edition', 'withdrawal/:edition', 'score'],
    hr,
  ),
  'GET /duties/items/:id/disclosure/editions/:edition': 'everybody',
  'GET /duties/measures': dutyReaderAccounts,
  'GET /duties/measures/results': dutyReaderAccounts,
  'GET /duties/measures/results/export.xlsx': dutyReaderAccounts,
  ...buildFormAccess('/duties/measures', ['result', 'new'], hr),
  'GET /duties/measures/:id': dutyReaderAccounts,
  'POST /duties/measures/:id': hr,
  'POST /duties/measures/:id/remove': hr,
}
