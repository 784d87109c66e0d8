import type {May} from './addresses.ts'

const keeps: May = ['centre-head', 'centre-officer']
const reads: May = [...keeps, 'governor', 'deputy-governor', 'head-of-office']

export const centreAddresses: Record<string, May> = {
  'GET /damrongtham/matters/:id': reads,

  // desk

  // sorting and telling

  // service link

  // consumers and permissions

  // in the field

  // reports
}
