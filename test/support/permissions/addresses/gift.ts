import type {RouteAccess, TestAccountName} from '../addresses.ts'

const hr = ['hr-head', 'hr-officer'] as const
const withFile: TestAccountName[] = [
  ...hr,
  ...(['front-office', 'head-of-office', 'agency-clerk', 'chief-auditor', 'auditor', 'auditor-2'] as const),
  ...(['secretary', 'unit-head', 'unit-contact', 'official'] as const),
]
const officials: RouteAccess = [
  ...withFile,
  ...(['governor', 'deputy-governor', 'centre-head', 'centre-officer', 'district-contact'] as const),
  ...(['control-secretary', 'privacy-officer'] as const),
]

const form = (path: string, may: RouteAccess) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})

export const giftRouteAccess: Record<string, RouteAccess> = {
  'GET /integrity/gifts': officials,
  'GET /integrity/gifts/export.xlsx': officials,
  ...form('/integrity/gifts/new', officials),
  'GET /integrity/gifts/:id': officials,
  'GET /integrity/gifts/:id/print': officials,
  ...form('/integrity/gifts/:id/edit', officials),
  ...form('/integrity/gifts/:id/decision', ['governor']),
  ...form('/integrity/gifts/:id/sending', [...hr]),
  ...form('/integrity/gifts/:id/paper-decision', [...hr]),
  ...form('/integrity/gifts/:id/settlement', officials),
  ...form('/integrity/gifts/:id/withdrawal', officials),
  ...form('/integrity/gifts/:id/mistake', officials),
  'GET /integrity/gift-policies/:id': officials,
  ...form('/integrity/gifts/:id/completeness', [...hr]),
  ...form('/integrity/gifts/:id/correction', [...hr]),
  ...form('/integrity/gifts/officials/:id/from-paper', [...hr]),
  ...form('/integrity/gift-policies/from-paper', [...hr]),
  ...form('/integrity/interests/:id/correction', [...hr]),
  ...form('/integrity/post-changes/:id/correction', [...hr]),
  'GET /integrity/gift-policies': officials,
  ...form('/integrity/gift-policies/new', [...hr]),
  'GET /integrity/gift-policies/:id/print': officials,
  'GET /integrity/interests': [...withFile, 'governor'],
  'GET /integrity/interests/officials/:id': [...withFile, 'governor'],
  ...form('/integrity/interests/officials/:id/new', withFile),
  ...form('/integrity/interests/:id/end', withFile),
  'GET /integrity/post-changes/:id': [...withFile, 'governor'],
  ...form('/integrity/post-changes/:id/declaration', withFile),
  ...form('/integrity/post-changes/:id/notice', [...hr]),
  ...form('/integrity/post-changes/:id/waiver', [...hr]),
  ...form('/integrity/post-changes/:id/revival', [...hr]),
}
