import {approverOffices, type DefineAbilities, type Office} from '#core'

declare module '#core' {
  interface Permissions {
    DecisionStep: 'read' | 'decide' | 'follow' | 'record'
    /** `author` only identifies the requests that the user submitted. It gives no access to them. */
    Decision: 'read' | 'recall' | 'record' | 'author'
  }
}

/**
 * The permissions that a module grants on an approval request to everyone who may currently submit its record. A
 * request belongs to the office, not to the individual submitter.
 */
export const approvalSubmitterPermissions = ['read', 'recall', 'record'] as const

/** Approval requests that pass through the governor's front office. */
const throughFrontOffice = {office: {$in: ['governor', 'deputy-governor']}}

/**
 * Returns the units whose approval requests go to the holder of a position. The Chief of the Provincial Office is a
 * special case, heading one unit but handling the requests of the whole province.
 */
const listUnitsHandled = (office: Office, units: string[], provinces: string[]): string[] =>
  office === 'head-of-office' ? [...units, ...provinces] : units

/**
 * Defines the permissions on approval requests.
 * - The holder of a position such as governor, or someone acting in that position, decides the requests from the
 * position's units. A delegate decides only within the limits of the delegation order.
 * - A former signer can still see which requests they signed, but not their content.
 * - The governor's front office enters signatures that were made on paper, but never decides.
 * - No one signs their own request. The submitting office may enter other people's paper signatures, with a scan as
 * proof.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units, provinces, mandates}) => {
  if (actor.kind !== 'account') return
  const me = actor.accountId
  for (const office of approverOffices)
    if (has(office)) {
      const unitId = {$in: listUnitsHandled(office, units(office), provinces(office))}
      allow(['read', 'decide'], 'DecisionStep', {office, unitId})
    }
  for (const {mandate, ...place} of mandates()) {
    const {kind, office, matters, limit} = mandate
    const reached = kind === 'delegated' ? place.units : listUnitsHandled(office, place.units, place.provinces)
    allow(['read', 'decide'], 'DecisionStep', {
      office,
      unitId: {$in: reached},
      ...(matters === null ? {} : {matter: {$in: matters}}),
      ...(limit === null ? {} : {$or: [{amount: null}, {amount: {$lte: limit}}]}),
    })
  }
  if (has('front-office'))
    allow(['follow', 'record'], 'DecisionStep', {...throughFrontOffice, unitId: {$in: units('front-office')}})
  allow('follow', 'DecisionStep', {signedBy: me})
  allow('author', 'Decision', {proposedBy: me})
  // `isOwn` means that the user's office submitted the approval request. It is not a column; `findVisibleDecision`
  // computes it.
  allow('record', 'Decision', {isOwn: true})
  if (actor.token) forbid('record', 'Decision')
  forbid(['decide', 'record'], 'DecisionStep', {proposedBy: me})
}
