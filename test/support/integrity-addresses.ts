import type {May} from './addresses.ts'

/** Whom a docket is open to depends on the docket: see `test/integrity`. */
const byDocket: May = 'everybody'

const form = (path: string, may: May = byDocket) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})

export const integrityAddresses: Record<string, May> = {
  'GET /integrity/dockets/:id': byDocket,
  'GET /integrity/steps/:step': byDocket,
  'GET /integrity/dockets/:id/steps/:step/paper': byDocket,
  ...form('/integrity/dockets/:id/steps/new/:kind'),
  ...form('/integrity/dockets/:id/steps/:step/withdrawal'),
  ...form('/integrity/dockets/:id/steps/:step/number'),

  // taking in

  // lists, people and secrecy

  // screening

  // inquiry

  // resolution and statistics

  // penalty and grievance

  // clocks
}
