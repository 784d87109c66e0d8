import type {RouteAccess, TestAccountName} from '../addresses.ts'

const keeps: TestAccountName[] = ['control-secretary']
const audits: TestAccountName[] = ['chief-auditor', 'auditor', 'auditor-2']
const heads: TestAccountName[] = ['unit-head', 'head-of-office']
const oversees: TestAccountName[] = [...keeps, ...audits, 'governor', 'deputy-governor', 'head-of-office']
const all: TestAccountName[] = [...oversees, 'unit-head']

const pages = (may: RouteAccess, ...paths: string[]) =>
  paths.map((path) => [`GET /duties/control${path}`, may] as const)
const forms = (may: RouteAccess, under: string, ...paths: string[]) =>
  paths.flatMap((path) => ['GET', 'POST'].map((method) => [`${method} /duties/control/${under}/${path}`, may] as const))

export const internalControlRouteAccess: Record<string, RouteAccess> = Object.fromEntries([
  ...pages(all, ''),
  // In the example province, the Treasury's auditee contact is also its contact for internal control.
  ...pages([...all, 'unit-contact'], '/assessments/:id', '/assessments/:id/print'),
  ...pages(oversees, '/assessments', '/assessments/export.xlsx', '/risks', '/risks/export.xlsx'),
  ...pages(oversees, '/reports/:id', '/reports/:id/print/:form'),
  ...pages(oversees, '/plans/:id', '/plans/:id/print', '/plans/:id/results/print'),
  ...forms(keeps, 'reports', 'new', ':id/call', ':id/withdrawal', ':id/merge', ':id/proposal', ':id/sending'),
  ...forms(audits, 'reports', ':id/review'),
  ...forms(['chief-auditor'], 'reports', ':id/review/signature'),
  ...forms(heads, 'assessments/:id', 'submission'),
  ...forms([...heads, ...keeps], 'assessments/:id', 'components', 'copy', 'findings/:finding'),
  ...forms([...heads, ...keeps], 'assessments/:id/rows', 'new', ':row', ':row/keeping', ':row/removal'),
  ...forms(keeps, 'assessments', ':id/return', ':id/from-paper'),
  ...forms(keeps, 'reports', ':id/from-paper', ':id/revision', ':id/revision/removal'),
  ...forms(keeps, 'plans', ':id/from-paper', ':id/removal', ':id/results/from-paper'),
  ...forms(keeps, 'plans', 'new', ':id/proposal', ':id/results', ':id/revision'),
  ...forms(keeps, 'plans/:id/risks', 'new', ':risk', ':risk/removal', ':risk/result'),
])
