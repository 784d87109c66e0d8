import type {May} from '../addresses.ts'

/** `confirms`: those who can be the second person for a powerful role. */
export const factorAddresses = (confirms: May): Record<string, May> => ({
  // for a session at the gate too; without any session they lead to the sign-in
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
