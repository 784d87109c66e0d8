import test from 'ava'
import {loadApprovalKinds} from '#services/approvals'
import {testDeps} from '../../support/app.ts'
import {allRoutes} from '../../support/pages/all-routes.ts'

/**
 * For each type of approval request, the routes of the forms on which a user can backdate the document or its
 * amendment.
 */
const datedForms: Record<string, string[]> = {
  'agreement-closing': ['/agreements/closings/:id/proposal', '/agreements/closings/:id/from-paper'],
  'annual-audit-plan': ['/audit/plans/:id/proposal'],
  'annual-audit-report': ['/audit/annual-reports/:id/proposal'],
  'appraisal-announcement': ['/appraisal/rounds/:id/proposal'],
  'audit-charter': ['/audit/charter/:id/proposal'],
  'control-certificate': ['/duties/control/reports/:id/proposal'],
  'decoration-list': ['/duties/development/documents/:id/proposal'],
  'development-plan': ['/duties/development/documents/:id/proposal'],
  // No form is listed for disciplinary cases. Their form's fields depend on the kind of procedural step, so past dates
  // are covered by the disciplinary case tests instead.
  discipline: [],
  'disposal-list': ['/duties/privacy/retention/:kind/list', '/duties/privacy/disposals/:id/proposal'],
  'engagement-report': ['/audit/engagements/:id/report/proposal'],
  'ethics-plan': ['/duties/ethics/years/:id/plan/proposal'],
  'ethics-report': ['/duties/ethics/years/:id/report/proposal'],
  'finding-edition': ['/audit/findings/editions/:id/proposal'],
  'gift-policy': ['/integrity/gift-policies/new'],
  'long-term-audit-plan': ['/audit/long-term-plans/:id/proposal'],
  'performance-agreement': [
    '/agreements/:id/proposal',
    '/agreements/:id/from-paper',
    '/agreements/:id/change/from-paper',
  ],
  'personnel-order': ['/personnel/orders/:id/proposal'],
  'pmqa-assessment': ['/duties/years/:id/pmqa/review'],
  'quality-assessment': ['/audit/quality/assessments/:id/proposal'],
  'risk-plan': ['/duties/control/plans/:id/proposal'],
  'risk-report': ['/duties/control/plans/:id/results'],
  'rule-exception': ['/compliance/results/:id/exception'],
  'service-link': ['/damrongtham/matters/:id/links/new', '/damrongtham/links/:id/on'],
}

/**
 * Approval types whose requests cannot be backdated. Mukda calculates the figures in these documents at the moment of
 * submission, so the document cannot have existed on an earlier date.
 */
const countedWhenProposed = ['compliance-statement', 'rule-change']

test('every approval type has a form that accepts a past date, unless its figures are calculated at submission', async (t) => {
  const deps = await testDeps(t)
  const kinds = [...(await loadApprovalKinds(deps.modules)).keys()]
  t.deepEqual(kinds.sort(), [...Object.keys(datedForms), ...countedWhenProposed].sort())
  const dated = (await allRoutes(deps))
    .filter(({form}) => ['proposedOn', 'submittedOn', 'doneOn', 'onDay'].some((name) => form?.fields?.[name]))
    .map(({path}) => path)
  t.false(dated.includes('/agreements/:id/change'), 'a form without a date is told apart')
  t.deepEqual(
    Object.values(datedForms)
      .flat()
      .filter((path) => !dated.includes(path)),
    [],
  )
})
