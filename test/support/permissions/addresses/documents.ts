import type {RouteAccess} from '../addresses.ts'

/**
 * The accounts that may be the author of some document type. Each type defines its own authors, so its own tests must
 * also check that other users are rejected.
 */
const writesDocuments: RouteAccess = [
  'chief-auditor',
  'auditor',
  'auditor-2',
  'hr-head',
  'hr-officer',
  'secretary',
  'centre-head',
  'centre-officer',
  'control-secretary',
  'privacy-officer',
  'unit-head',
  'head-of-office',
]

export const documentRouteAccess: Record<string, RouteAccess> = {
  'GET /documents/emblem': ['admin'],
  'POST /documents/emblem': ['admin'],
  'GET /documents/:kind/:id/wording': writesDocuments,
  'POST /documents/:kind/:id/wording': writesDocuments,
  'GET /documents/:kind/:id/signed-copies': writesDocuments,
  'POST /documents/:kind/:id/signed-copies': writesDocuments,
  'GET /documents/:kind/:id/signed-copies/:edition/scan': writesDocuments,
  'GET /documents/:kind/:id/originals/:edition': writesDocuments,
  'POST /documents/:kind/:id/originals/:edition': writesDocuments,
}
