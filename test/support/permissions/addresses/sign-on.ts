import type {RouteAccess} from '../addresses.ts'

export const signOnRouteAccess: Record<string, RouteAccess> = {
  'GET /sign-on': 'public',
  'GET /sign-on/return': 'public',
  'GET /sign-on/proof': 'public',
  'POST /sign-on/proof': 'public',
  'GET /sign-on/provider': ['admin'],
  'GET /sign-on/trial': ['admin'],
  'GET /account/sign-on': 'everybody',
  'POST /account/sign-on/removal': 'everybody',
}
