import type {RouteAccess, TestAccountName} from '../addresses.ts'

/** The accounts that are linked to an official. */
const officials: TestAccountName[] = [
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
  'official',
]
const officer: RouteAccess = ['privacy-officer']
const keeps: RouteAccess = ['privacy-officer', 'head-of-office']
const asksOrAnswers: RouteAccess = [...officials, 'privacy-officer']
const knows: RouteAccess = ['privacy-officer', 'head-of-office', 'governor', 'hr-head', 'admin']

const page = (path: string, may: RouteAccess) => ({[`GET /duties/privacy${path}`]: may})
const form = (path: string, may: RouteAccess) => ({...page(path, may), [`POST /duties/privacy${path}`]: may})

export const privacyRouteAccess: Record<string, RouteAccess> = {
  ...page('', 'everybody'),
  ...page('/activities', 'everybody'),
  ...page('/activities/print', 'everybody'),
  ...page('/activities/:key', 'everybody'),
  ...form('/activities/new', officer),
  ...form('/activities/:key/edit', officer),
  ...page('/requests', asksOrAnswers),
  ...form('/requests/own', officials),
  ...form('/requests/objection', officials),
  ...form('/requests/new', keeps),
  ...page('/requests/:id', asksOrAnswers),
  ...form('/requests/:id/answer', ['privacy-officer', 'head-of-office', 'hr-head']),
  ...form('/requests/:id/receipt', keeps),
  ...page('/requests/:id/letter', asksOrAnswers),
  ...page('/requests/:id/copy', officials),
  ...page('/requests/:id/copy/zip', officials),
  ...form('/requests/:id/withdrawal', asksOrAnswers),
  ...page('/breaches', knows),
  ...form('/breaches/:id/mistake', keeps),
  ...form('/breaches/new', keeps),
  ...page('/breaches/:id', knows),
  ...page('/breaches/:id/papers/notice', knows),
  ...page('/breaches/:id/papers/telling', knows),
  ...form('/breaches/:id/facts', keeps),
  ...form('/breaches/:id/notice', keeps),
  ...form('/breaches/:id/supplement', keeps),
  ...form('/breaches/:id/telling', keeps),
  ...form('/breaches/:id/extract', knows),
  ...form('/breaches/:id/attach', knows),
}
