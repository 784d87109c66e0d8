import type {RouteAccess, TestAccountName} from '../addresses.ts'

const listsExceptions: TestAccountName[] = [
  'governor',
  'deputy-governor',
  'head-of-office',
  'chief-auditor',
  'auditor',
  'auditor-2',
]
const ticksResults: TestAccountName[] = [
  'governor',
  'deputy-governor',
  'front-office',
  'head-of-office',
  'agency-clerk',
  'chief-auditor',
  'auditor',
  'auditor-2',
  'hr-head',
  'hr-officer',
  'secretary',
  'unit-head',
  'unit-contact',
  'centre-head',
  'centre-officer',
  'district-contact',
  'control-secretary',
  'privacy-officer',
]
const both = (path: string, may: RouteAccess) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})
const one = '/compliance/results/:id'
const edition = '/compliance/statements/:id'
const prepares: TestAccountName[] = ['head-of-office', 'hr-head', 'control-secretary', 'chief-auditor']
const opensAnnex: TestAccountName[] = ['governor', 'deputy-governor', 'head-of-office', 'hr-head', 'centre-head']
const reads = [...new Set<TestAccountName>([...prepares, ...opensAnnex, 'auditor', 'auditor-2', 'privacy-officer'])]

/**
 * Who may open each route of rule results and compliance statements. Many routes are marked 'everybody', because any
 * user who can see a result may be assigned to resolve it. The tests for following up results check who is denied.
 */
export const ruleResultRouteAccess: Record<string, RouteAccess> = {
  ...both(`${one}/assignment`, 'everybody'),
  ...both('/compliance/results/selection/assignment', ticksResults),
  ...both('/compliance/results/selection/reminder', ticksResults),
  ...both(`${one}/explanation`, 'everybody'),
  ...both(`${one}/before-records`, 'everybody'),
  ...both(`${one}/exception`, 'everybody'),
  ...both(`${one}/exception/from-paper`, 'everybody'),
  ...both(`${one}/exception/end`, 'everybody'),
  ...both('/audit/findings/from-results', ['chief-auditor', 'auditor', 'auditor-2']),
  'GET /compliance/exceptions': listsExceptions,
  'GET /compliance/exceptions/export.xlsx': listsExceptions,
  'GET /compliance/years/:year/statement/print': 'everybody',
  'GET /compliance/years/:year/statement.xlsx': 'everybody',
  'GET /compliance/years/:year/removed': 'everybody',
  ...both('/compliance/years/:year/statement/new', prepares),
  [`GET ${edition}`]: reads,
  [`GET ${edition}/print`]: reads,
  [`GET ${edition}/export.xlsx`]: reads,
  [`GET ${edition}/annex/print`]: opensAnnex,
  ...both(`${edition}/edit`, prepares),
  ...both(`${edition}/remedies/:authority/:rule`, prepares),
  ...both(`${edition}/proposal`, prepares),
  ...both(`${edition}/withdrawal`, prepares),
}
