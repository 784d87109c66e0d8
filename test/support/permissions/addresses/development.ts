import type {RouteAccess, TestAccountName} from '../addresses.ts'

const keeps: RouteAccess = ['hr-head', 'hr-officer']
const names: RouteAccess = [...keeps, 'agency-clerk', 'unit-head']
const exportsFiles: RouteAccess = [...keeps, 'agency-clerk']
const readsCareers: RouteAccess = [...exportsFiles, 'governor', 'deputy-governor', 'head-of-office']
const withoutFile: TestAccountName[] = [
  'deputy-governor',
  'centre-head',
  'centre-officer',
  'district-contact',
  'control-secretary',
  'privacy-officer',
]

/**
 * Returns who may open each route of staff development. `officials` are the accounts linked to an official, each of
 * which may have an individual plan.
 */
export function buildDevelopmentRouteAccess(officials: readonly TestAccountName[]): Record<string, RouteAccess> {
  const plans: RouteAccess = [...officials, 'governor']
  const staff: RouteAccess = [...plans, ...withoutFile]
  const forms: Record<string, RouteAccess> = {
    '/edit': keeps,
    '/courses/new': keeps,
    '/courses/selection': names,
    '/courses/:id/edit': keeps,
    '/courses/:id/cancellation': keeps,
    '/courses/:id/participants': names,
    '/courses/:id/results': keeps,
    '/courses/:id/reopening': keeps,
    '/documents/new': keeps,
    '/documents/:id/proposal': keeps,
    '/documents/:id/from-paper': keeps,
    '/plans': plans,
    '/plans/new': keeps,
    '/plans/:id/withdrawal': keeps,
    '/plans/:id/activities/new': plans,
    '/plans/:id/activities/:activity': plans,
    '/plans/:id/activities/:activity/follow-up': plans,
    '/plans/:id/paper': keeps,
  }
  const both = Object.entries(forms).flatMap(([path, may]) =>
    ['GET', 'POST'].map((method) => [`${method} /duties/development${path}`, may]),
  )
  return {
    ...Object.fromEntries(both),
    'GET /duties/development': staff,
    'GET /duties/development/courses': staff,
    'GET /duties/development/courses/export.xlsx': keeps,
    'GET /duties/development/training': readsCareers,
    'GET /duties/development/training/export.xlsx': exportsFiles,
    'GET /duties/decorations/awarded': readsCareers,
    'GET /duties/decorations/awarded/export.xlsx': exportsFiles,
    'GET /duties/development/documents/:id': keeps,
    'GET /duties/development/documents/:id/print': keeps,
    'GET /duties/decorations/selection': keeps,
    'POST /duties/decorations/selection': keeps,
    'GET /duties/decorations/import': keeps,
    'POST /duties/decorations/import': keeps,
    'GET /duties/decorations/import/example.xlsx': keeps,
    'GET /duties/development/plan/print': staff,
    'GET /duties/development/report/print': staff,
    'GET /duties/development/courses/:id': staff,
    'POST /duties/development/courses/:id/participants/:participant/removal': names,
    'GET /duties/development/plans/:id': plans,
    'GET /duties/development/plans/:id/print': plans,
    'POST /duties/development/plans/:id/agreement': plans,
    'POST /duties/development/plans/:id/activities/:activity/removal': plans,
  }
}
