import type {RouteAccess} from '../addresses.ts'

const sets: RouteAccess = ['privacy-officer']
const lists: RouteAccess = ['privacy-officer', 'centre-head', 'hr-head', 'chief-auditor']
const knows: RouteAccess = [...lists, 'governor', 'deputy-governor', 'head-of-office']

const form = (path: string, may: RouteAccess) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})
const at = '/duties/privacy'

export const retentionRouteAccess: Record<string, RouteAccess> = {
  [`GET ${at}/retention`]: knows,
  ...form(`${at}/retention/:kind`, sets),
  ...form(`${at}/retention/:kind/list`, lists),
  ...form(`${at}/restore`, sets),
  [`GET ${at}/disposals`]: knows,
  [`GET ${at}/disposals/:id`]: knows,
  [`GET ${at}/disposals/:id/print`]: knows,
  ...form(`${at}/disposals/:id/destroy`, lists),
  ...form(`${at}/disposals/:id/proposal`, lists),
  ...form(`${at}/disposals/:id/give-up`, lists),
  [`GET ${at}/holds`]: knows,
  ...form(`${at}/holds/new/record`, lists),
  ...form(`${at}/holds/new/kind`, lists),
  ...form(`${at}/holds/new/person`, sets),
  [`GET ${at}/holds/:id`]: knows,
  ...form(`${at}/holds/:id/release`, lists),
  ...form('/traffic', ['admin']),
}
