import type {May, Who} from '../addresses.ts'
import {formsAt, readsDuties} from './duty.ts'

const hr: May = ['hr-head', 'hr-officer']
const works: Who[] = [...readsDuties, 'official']
const withoutFile: Who[] = [
  'deputy-governor',
  'centre-head',
  'centre-officer',
  'district-contact',
  'control-secretary',
  'privacy-officer',
]
const seesBreaches = works.filter((who) => !withoutFile.includes(who))

export const ethicsAddresses: Record<string, May> = {
  'GET /duties/ethics': works,
  ...formsAt('/duties/ethics/questions', ['new', ':id/withdrawal'], works),
  'GET /duties/ethics/questions/:id': works,
  ...formsAt('/duties/ethics/questions/:id', ['answer'], hr),
  'GET /duties/ethics/breaches': seesBreaches,
  'GET /duties/ethics/breaches/:id': seesBreaches,
  ...formsAt('/duties/ethics/breaches', ['of/:official', ':id/edit'], hr),
  'GET /duties/ethics/years/:id/plan': readsDuties,
  ...formsAt('/duties/ethics/years/:id', ['planned', 'planned/:planned', 'planned/:planned/outcome'], hr),
  ...formsAt('/duties/ethics/years/:id/plan', ['proposal', 'from-paper', 'amendment', 'abandonment'], hr),
  ...formsAt('/duties/ethics/years/:id/report', ['proposal', 'from-paper', 'amendment', 'abandonment'], hr),
  'GET /duties/ethics/years/:id/report': readsDuties,
  ...formsAt(
    '/duties/ethics/years/:id',
    ['responsible', 'activity', 'activities/:activity', 'sending', 'sending/withdrawal'],
    hr,
  ),
}
