import type {RouteAccess} from '../addresses.ts'

/**
 * Returns who may open each route of two-factor authentication. `confirms` lists the accounts that may confirm a
 * second-factor reset for a user with a privileged role.
 */
export const buildSecondFactorRouteAccess = (confirms: RouteAccess): Record<string, RouteAccess> => ({
  // These routes are also open to a session that still needs its second factor. Without a session they redirect to the
  // sign-in page.
  'GET /sign-in/factor': 'public',
  'POST /sign-in/factor': 'public',
  'GET /sign-in/factor/app': 'public',
  'POST /sign-in/factor/app': 'public',
  'GET /sign-in/factor/passkey': 'public',
  'POST /sign-in/factor/passkey': 'public',
  'GET /account/factor': 'everybody',
  'POST /account/factor/codes': 'everybody',
  'POST /account/factor/:id/removal': 'everybody',
  'GET /accounts/:id/factor-reset': ['admin'],
  'POST /accounts/:id/factor-reset': ['admin'],
  'GET /accounts/factor-resets/:id': confirms,
  'POST /accounts/factor-resets/:id': confirms,
})
