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

  // sorting and telling

  // service link

  // consumers and permissions

  // in the field

  // reports
}
