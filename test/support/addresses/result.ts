import type {May} from '../addresses.ts'

const both = (path: string, may: May) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})
const one = '/compliance/results/:id'

/** Anybody who may know of a result can be its assignee; the tests of follow-ups say who is refused. */
export const resultAddresses: Record<string, May> = {
  ...both(`${one}/assignment`, 'everybody'),
  ...both(`${one}/explanation`, 'everybody'),
  ...both(`${one}/exception`, 'everybody'),
  ...both(`${one}/exception/from-paper`, 'everybody'),
  ...both(`${one}/exception/end`, 'everybody'),
  ...both('/audit/findings/from-results', ['chief-auditor', 'auditor', 'auditor-2']),
  'GET /compliance/exceptions': [
    'governor',
    'deputy-governor',
    'head-of-office',
    'chief-auditor',
    'auditor',
    'auditor-2',
  ],
  'GET /compliance/years/:year/statement/print': 'everybody',
  'GET /compliance/years/:year/statement.xlsx': 'everybody',
}
