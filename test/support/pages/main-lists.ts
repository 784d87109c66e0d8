/** The lists that people use most, by an account that may read them. Their layout is tested in the browser. */
export const mainLists: Record<string, string[]> = {
  'hr-head': [
    '/personnel/officials',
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
  ],
  secretary: ['/meetings', '/resolutions', '/resolutions/tasks'],
  'chief-auditor': ['/audit/findings', '/audit/engagements', '/audit/torts'],
  'centre-head': ['/damrongtham/matters'],
}
