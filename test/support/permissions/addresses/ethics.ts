import type {RouteAccess, TestAccountName} from '../addresses.ts'
import {buildFormAccess, dutyReaderAccounts} from './duty.ts'

const hr: RouteAccess = ['hr-head', 'hr-officer']
const works: TestAccountName[] = [...dutyReaderAccounts, 'official']
const withoutFile: TestAccountName[] = [
  'deputy-governor',
  'centre-head',
  'centre-officer',
  'district-contact',
  'control-secretary',
  'privacy-officer',
]
const seesBreaches = works.filter((who) => !withoutFile.includes(who))

export const ethicsRouteAccess: Record<string, RouteAccess> = {
  'GET /duties/ethics': works,
  ...buildFormAccess('/duties/ethics/questions', ['new', ':id/withdrawal'], works),
  'GET /duties/ethics/questions/:id': works,
  ...buildFormAccess('/duties/ethics/questions/:id', ['answer'], hr),
  'GET /duties/ethics/breaches': seesBreaches,
  'GET /duties/ethics/breaches/export.xlsx': seesBreaches,
  'GET /duties/ethics/breaches/:id': seesBreaches,
  ...buildFormAccess('/duties/ethics/breaches', ['of/:official', ':id/edit'], hr),
  'GET /duties/ethics/years/:id/plan': dutyReaderAccounts,
  ...buildFormAccess('/duties/ethics/years/:id', ['planned', 'planned/:planned', 'planned/:planned/outcome'], hr),
  ...buildFormAccess('/duties/ethics/years/:id/plan', ['proposal', 'from-paper', 'amendment', 'abandonment'], hr),
  ...buildFormAccess('/duties/ethics/years/:id/report', ['proposal', 'from-paper', 'amendment', 'abandonment'], hr),
  'GET /duties/ethics/years/:id/report': dutyReaderAccounts,
  ...buildFormAccess(
    '/duties/ethics/years/:id',
    ['responsible', 'activity', 'activities/:activity', 'sending', 'sending/withdrawal'],
    hr,
  ),
}
