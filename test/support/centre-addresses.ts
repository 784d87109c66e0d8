import type {May} from './addresses.ts'

const keeps: May = ['centre-head', 'centre-officer']
const reads: May = [...keeps, 'governor', 'deputy-governor', 'head-of-office']

export const centreAddresses: Record<string, May> = {
  'GET /damrongtham/matters/:id': reads,

  // desk
  'GET /damrongtham': reads,
  'GET /damrongtham/matters': reads,
  'POST /damrongtham/matters': keeps,
  'GET /damrongtham/matters/new': keeps,
  'POST /damrongtham/matters/new': keeps,
  'POST /damrongtham/matters/alike': keeps,
  'POST /damrongtham/matters/:id/receipt': keeps,
  'GET /damrongtham/matters/:id/correction': keeps,
  'POST /damrongtham/matters/:id/correction': keeps,
  'GET /damrongtham/matters/:id/reveal': keeps,
  'POST /damrongtham/matters/:id/reveal': keeps,
  'GET /damrongtham/matters/:id/code': keeps,
  'POST /damrongtham/matters/:id/code': keeps,
  'GET /damrongtham/matters/:id/contact': keeps,
  'POST /damrongtham/matters/:id/contact': keeps,
  'GET /damrongtham/matters/:id/joining': keeps,
  'POST /damrongtham/matters/:id/joining': keeps,
  'GET /damrongtham/matters/:id/parting': keeps,
  'POST /damrongtham/matters/:id/parting': keeps,
  'GET /damrongtham/matters/:id/hiding': ['centre-head'],
  'POST /damrongtham/matters/:id/hiding': ['centre-head'],

  // sorting and telling

  // service link

  // consumers and permissions

  // in the field

  // reports
}
