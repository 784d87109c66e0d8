import type {May} from '../addresses.ts'

/** Each kind of document decides who its authors are, so the tests of that kind also try somebody who is not. */
const writesDocuments: May = [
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

export const documentAddresses: Record<string, May> = {
  'GET /documents/emblem': ['admin'],
  'POST /documents/emblem': ['admin'],
  'GET /documents/:kind/:id/wording': writesDocuments,
  'POST /documents/:kind/:id/wording': writesDocuments,
  'GET /documents/:kind/:id/signed-copies': writesDocuments,
  'POST /documents/:kind/:id/signed-copies': writesDocuments,
  'GET /documents/:kind/:id/signed-copies/:edition': writesDocuments,
  'POST /documents/:kind/:id/signed-copies/:edition': writesDocuments,
  'GET /documents/:kind/:id/signed-copies/:edition/scan': writesDocuments,
  'GET /documents/:kind/:id/originals/:edition': writesDocuments,
  'POST /documents/:kind/:id/originals/:edition': writesDocuments,
}
