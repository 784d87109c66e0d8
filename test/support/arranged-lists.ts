// The lists that can be sorted and counted, each with an account of the example province that reads it.

/**
 * A sortable list and an account that may read it. If `isMain` is set, the list must show five rows on a laptop screen
 * without scrolling.
 */
type ArrangedList = {account: string; path: string; isMain: boolean}

const main = (account: string, ...paths: string[]): ArrangedList[] =>
  paths.map((path) => ({account, path, isMain: true}))
const further = (account: string, ...paths: string[]) => paths.map((path) => ({account, path, isMain: false}))

export const sortableListCases: ArrangedList[] = [
  ...main(
    'hr-head',
    // The staff list is filtered to one staff category, because it has so many columns and the test groups it by each
    // of them.
    `/personnel/officials?${new URLSearchParams({status: 'in-service', kind: 'พนักงานราชการ'})}`,
    '/personnel/positions',
    '/personnel/orders',
    '/personnel/leave/officials',
    '/personnel/officials/retirements',
    '/personnel/officials/contracts',
    '/personnel/officials/probations',
    '/integrity/cases',
    '/integrity/complaints',
    '/integrity/gifts',
    '/compliance/results?outcome=breached',
    '/agreements',
    '/appraisal/scores',
  ),
  ...main('secretary', '/meetings', '/resolutions', '/resolutions/tasks'),
  ...main('chief-auditor', '/audit/findings', '/audit/engagements', '/audit/torts'),
  ...main('centre-head', '/damrongtham/matters'),
  ...further(
    'hr-head',
    '/personnel/liaison/letters',
    '/duties/ethics/breaches',
    '/compliance/rule-changes',
    '/settings/words',
  ),
  ...further('chief-auditor', '/recorded-later', '/recorded-later/comparisons', '/compliance/exceptions'),
  ...further('unit-head', '/assignments'),
]
