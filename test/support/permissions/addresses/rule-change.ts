import type {RouteAccess, TestAccountName} from '../addresses.ts'

const keeps: TestAccountName[] = [
  'head-of-office',
  'hr-head',
  'chief-auditor',
  'secretary',
  'centre-head',
  'control-secretary',
  'privacy-officer',
]
const reads: TestAccountName[] = [...keeps, 'governor', 'deputy-governor', 'auditor', 'auditor-2']
const changes = '/compliance/rule-changes'

const forms = (under: string, ...ends: string[]) =>
  Object.fromEntries(ends.flatMap((end) => ['GET', 'POST'].map((method) => [`${method} ${under}/${end}`, keeps])))

export const ruleChangeRouteAccess: Record<string, RouteAccess> = {
  'GET /compliance/forecast': 'everybody',
  'POST /compliance/forecast': reads,
  'GET /compliance/look-back': 'everybody',
  'POST /compliance/look-back': reads,
  'GET /compliance/rules/to-read': 'everybody',
  [`GET ${changes}`]: reads,
  [`GET ${changes}/export.xlsx`]: reads,
  [`GET ${changes}/rules.zip`]: reads,
  [`GET ${changes}/:id`]: reads,
  [`GET ${changes}/new`]: keeps,
  [`POST ${changes}/:id/impact`]: keeps,
  ...forms(changes, 'import', 'new/:subject/:pattern', ':id/proposal', ':id/withdrawal', ':id/revocation'),
  ...forms('/compliance/rules/:authority/:rule', 'confirmation', 'numbers', 'end'),
}
